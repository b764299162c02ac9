using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Models;
using ActorLab.Specs.Processes;
using ActorLab.Workbench;

namespace ActorLab.Specs.Lessons;

/// <summary>One lab for the lessons of a test class, as a student keeps one. Each lesson's set-up undoes the one before.</summary>
public sealed class Classroom : IAsyncLifetime
{
    private Task<LabProcess>? _lab;

    /// <summary>Lessons on the sharded store need a lab with a split-brain resolver, and the others one without.</summary>
    public static TheoryData<string> Lessons(bool sharded) =>
    [
        .. Classics.All.SelectMany(algorithm => algorithm.Lessons.Select(lesson => (Lesson: lesson, Sharded: IsSharded(algorithm))))
            .Concat(ModelList.Lessons.Select(lesson => (Lesson: lesson, Sharded: false)))
            .Where(one => one.Sharded == sharded).Select(one => one.Lesson.Name),
    ];

    /// <summary>The first call starts it.</summary>
    public Task<LabProcess> Lab(string run) => _lab ??= LabProcess.Start($"--run={run}");

    public static async Task Play(LabProcess lab, string lesson)
    {
        await Says(lab, $"lesson start {lesson}", "");
        var (exit, output) = await lab.Pbm("lesson play");
        Assert.True(exit == 0, $"{output}\nTo repeat it: lab learn {lesson} --play");
        Assert.Matches(@"End of the lesson: (\d+) of \1 steps came true\.", output);
    }

    /// <summary>Reaches each goal with the moves that its hints name. Only moves are matched with a goal's <c>got</c>.</summary>
    public static async Task PlayByHand(LabProcess lab, string lesson)
    {
        const int maxMoves = 30;
        await Says(lab, $"lesson start {lesson}", "");
        for (var state = await StateOf(lab); $"{state["phase"]}" != "finished"; state = await StateOf(lab))
        {
            if ($"{state["phase"]}" != "goal")
            {
                await Says(lab, "lesson next", "");
                continue;
            }

            Assert.True((int)state["goal"]!["moves"]! < maxMoves, $"The hints do not reach the goal: {state}");
            await Says(lab, "lesson hint", "");
            var next = (await StateOf(lab))["goal"]!["next"];
            await Says(lab, $"lesson move {ShellWord.Of($"{next ?? LessonGoal.Wait}")}", "");
        }
    }

    public static async Task Says(LabProcess lab, string line, string text, int exit = 0)
    {
        var (code, output) = await lab.Pbm(line);
        Assert.True(code == exit && output.Contains(text, StringComparison.Ordinal), $"{line} ended with {code}:\n{output}");
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_lab is { IsCompletedSuccessfully: true })
        {
            await (await _lab).DisposeAsync();
        }
    }

    private static async Task<JsonNode> StateOf(LabProcess lab) => JsonNode.Parse((await lab.Pbm("lesson state")).Output)!["lesson"]!;

    private static bool IsSharded(Algorithm algorithm) => algorithm.OnCluster.Any(form => form.IsSharded);
}
