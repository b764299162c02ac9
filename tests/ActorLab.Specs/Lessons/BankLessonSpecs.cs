using ActorLab.Controller;
using ActorLab.Workbench;
using static ActorLab.Specs.Lessons.Classroom;

namespace ActorLab.Specs.Lessons;

/// <summary>The lessons on Akka.Cluster, on the processes of one bank.</summary>
[Trait("Tier", "Weekly")]
public sealed class BankLessonSpecs(Classroom room) : IClassFixture<Classroom>
{
    public static TheoryData<string> Names => [.. AkkaCourse.Lessons.Select(lesson => lesson.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_step_comes_true(string lesson) => await Play(await room.Lab("akka"), lesson);

    [Fact]
    public async Task Each_goal_on_persistence_is_reached_by_hand() => await PlayByHand(await room.Lab("akka"), "akka-persistence");

    [Fact]
    public async Task A_fresh_start_erases_the_journal_of_the_bank_and_no_other()
    {
        var lab = await room.Lab("akka");
        var ofUser = Path.Combine(lab.Folder, LabFiles.Application, "stores.db");
        await File.WriteAllTextAsync(ofUser, "kept");

        await Play(lab, "akka-actors");

        Assert.Equal("kept", await File.ReadAllTextAsync(ofUser));
    }

    [Fact]
    public async Task A_lesson_on_an_algorithm_is_refused() =>
        await Says(await room.Lab("akka"), "lesson start raft", "lab learn starts a lab that fits", exit: 1);
}
