using System.Globalization;

namespace ActorLab.Specs.Playground.KeptWork;

/// <summary>No order of a reader's actions loses work. The variable ACTORLAB_SEED repeats a seed.</summary>
public sealed class RandomWorkSpecs(ITestOutputHelper output)
{
    private static readonly string Link = ServedSite.LinkTo("""
        {"folder": {"kind": "own", "name": "own"}, "edits": {"Sent.cs": "// mark0\nclass Sent;\n"}}
        """);

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public Task A_short_session_loses_nothing() => Play(firstSeed: 3, seeds: 1, actions: 24, DesksOfAlgorithms);

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task Long_sessions_lose_nothing() => Play(Random.Shared.Next(1_000_000), seeds: 2, actions: 50, () =>
    [
        .. DesksOfAlgorithms(), new RunDesk("#raft", IsSteered: false), new TextDesk("#code/two-phase-commit", "ParticipantState.cs"),
        new TextDesk("#new", "Program.cs"), new SettingsDesk("#akka"), new LessonDesk("#lesson/two-phase-commit"),
    ]);

    /// <summary>These need no compiler, so each action is quick.</summary>
    private static Desk[] DesksOfAlgorithms() =>
    [
        new TextDesk(Link, "Sent.cs"), new RunDesk("#steer/paxos", IsSteered: true),
        new PuzzleDesk("#puzzle/paxos:iuixls"), new TextDesk("#exercise/mutex", "Solution.cs"),
    ];

    private async Task Play(int firstSeed, int seeds, int actions, Func<Desk[]> desks)
    {
        var given = Environment.GetEnvironmentVariable("ACTORLAB_SEED");
        await using var site = await ServedSite.Start();
        foreach (var seed in given is null ? Enumerable.Range(firstSeed, seeds) : [int.Parse(given, CultureInfo.InvariantCulture)])
        {
            output.WriteLine($"ACTORLAB_SEED={seed}");
            var home = await site.Open("#puzzles");
            await new RandomReader(home, site.Address, desks(), new Random(seed), output.WriteLine).Play(actions);
            await home.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }
}
