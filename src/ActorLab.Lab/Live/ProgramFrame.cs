using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>What the live page shows of a program, whose state nobody can see: its messages, its log, and its mishaps.</summary>
internal sealed class ProgramFrame(Supervisor supervisor, LabTime time, LiveLab live, LivePrograms bin) : FrameSource
{
    private const int SuggestedRate = 10;
    private const int MaxLineLetters = 300;

    /// <summary>Of all nodes together: as many as fit on a small screen.</summary>
    private const int MaxLines = 10;

    public override Func<Task<bool>> OwnLoad => bin.Load.Operate;

    public override IEnumerable<ScenarioOffer> Offers => [new(bin.Name, bin.Workload.Promise, bin.FirstCommand("n1").Replace("'", ""))];

    public static IReadOnlyList<RunFinding> VerdictsOf(LivePrograms bin) =>
    [
        .. bin.Diaries.FirstBreach is { } breach ? [BreachOf(breach.At, breach.Sentence)] : Array.Empty<RunFinding>(),
        .. bin.Load.Findings.Select(finding => finding with { Claim = bin.Workload.Promise, Sentence = Shown(finding.Sentence) }),
    ];

    public override Frame Complete(Frame frame, IReadOnlyList<NodeWatch> nodes, OutputWriter news) =>
        frame with { Scenarios = [Next(frame.Now)], IsProgram = true };

    public override Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped) =>
        throw new CommandFailed("A program has no actors whose state the lab can read.");

    public override Task<Picture> Draw(ScenarioPlan plan, string? property, CancellationToken stopped) =>
        Task.FromResult(ProgramPicture.Recent(bin.Cluster.Router.Journal, $"The last messages of {plan.Name}", FaultsFrom));

    private IEnumerable<(long At, FaultAction Action)> FaultsFrom(long began) =>
        FaultRecord.InForceFrom(live.Record.All, began).Select(fault => (fault.At, fault.Action));

    private ScenarioFrame Next(long now)
    {
        var activities = bin.Cluster.Router.Parties.Where(party => party.Kind != PartyKind.Client)
            .ToDictionary(party => party.Name, party => bin.Traffic.Take(party.Name));
        foreach (var (party, activity) in activities)
        {
            live.Operations.Add(bin.Name, party, activity, now);
        }

        IsBusy = activities.Values.Any(activity => activity.Operations.Count > 0);
        var (operations, periods) = live.Operations.Read(bin.Name, now);
        return new ScenarioFrame(
            bin.Name, bin.Plan.Parameters, bin.Workload.Promise, "", HasLeaders: false,
            [.. supervisor.Names.Select(node => PartOf(node, activities[node]))],
            [.. VerdictsOf(bin).Select(verdict => verdict.ToFrame())])
        {
            SuggestedRate = SuggestedRate,
            Load = live.Loads.Of(bin.Name),
            Operations = [.. operations],
            Periods = [.. periods.Select(FrameParts.ToFrame)],
            Traits = new ScenarioTraits([.. bin.Traffic.Kinds]),
            Time = time.Of(bin.Plan)?.State.ToFrame(),
        };
    }

    private static RunFinding BreachOf(long at, string sentence) =>
        new("Protocol", Basis.Nodes, VerdictKind.Violated, Shown(sentence)) { Claim = "Nodes write only well-formed messages.", At = at };

    private static string Shown(string text) => SafeText.Escape(SafeText.Shorten(text, 1_000));

    private PartFrame PartOf(string node, RecentActivity activity)
    {
        var (sent, received, lost) = bin.Traffic.CountsOf(node);
        var lines = supervisor.LastLines(node).TakeLast(MaxLines / supervisor.Names.Count)
            .Select(line => SafeText.Shorten(line, MaxLineLetters));
        var log = new RowFrame(
            "standard error, and messages so far", [.. lines.Select(line => new StateCell(line, Detail: line))], null,
            $"{sent:N0} out, {received:N0} in{(lost > 0 ? $", {lost:N0} lost" : "")}", ShouldAgree: false);
        return new PartFrame(node, "", null, bin.TroubleOf(node), [log])
        {
            Sent = activity.Sent,
            Messages = [.. activity.Messages.Select(FrameParts.ToFrame)],
        };
    }
}
