using ActorLab.Lab;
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
    public async Task A_lesson_on_an_algorithm_is_refused() =>
        await Says(await room.Lab("akka"), "lesson start raft", "lab learn starts a lab that fits", exit: 1);
}
