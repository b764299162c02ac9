using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>partition</c>: which links carry nothing.</summary>
internal sealed class PartitionPalette(NodeSurvey survey, NodeClient client, FaultPlans faults, NetworkFaultCommands network)
{
    /// <summary>Until then, what was heard may have been on its way when the plan changed, and silence may end with the next probe.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    /// <summary>The line under the table of <c>partition show</c>.</summary>
    public required string Footnote { get; init; }

    public Palette Palette => new("partition", PartitionSyntax.Summary,
    [
        .. network.Partitions("n1,n2|n3,n4,n5"),
        new FlapPalette(survey, faults).Command(PartitionSyntax.Add, Flap),
        network.Heal,
        PartitionSyntax.Show with { Handler = Show },
    ]);

    private async Task Flap(CommandContext c, string what, Flapping cuts, CancellationToken stopped)
    {
        var (_, missing) = await faults.Flap(what, cuts, stopped).ConfigureAwait(false);
        var which = cuts.Drawn is null ? $"{cuts.Links.Count} one-way links" : "different one-way links each time";
        c.Line($"{what}: {which} are cut for {Durations.Format(cuts.Period)}, then healed for as long, until partition heal");
        Injected.WarnOf(c, missing);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var plan = faults.Current;
        var since = faults.Edits is [.., var last] ? DateTimeOffset.Now - last.At : TimeSpan.MaxValue;
        var answers = await survey.AskAll(client.Links, stopped).ConfigureAwait(false);
        var names = answers.Select(answer => answer.Node.Name).ToList();
        var flapping = faults.Flapping;
        PartitionSyntax.ShowLinks(c, names, (from, to) => flapping?.Links.Contains(new Link(new NodeId(from), new NodeId(to))) == true
            ? Cell.Warn("flaps") // probes are too slow to tell which turn it is
            : Mark(from, to, plan, answers[names.IndexOf(to)].Answer?.FirstOrDefault(link => link.Peer == from), since));
        c.Line(Cell.Good("ok"), ": heard, ", Cell.Bad("cut"), ": silent as asked, ", Cell.Warn("unheard"), ": silent though not cut, ",
            Cell.Warn("leaks"), ": heard though cut, ", Cell.Dim("?"), ": no answer");
        c.Line(Footnote, Tone.Dim);
        if (flapping is not null)
        {
            var which = flapping.Drawn is null ? $"{flapping.Links.Count}" : "random";
            c.Line($"{which} one-way links are flapping: cut for {Durations.Format(flapping.Period)}, then healed for as long; partition heal ends it.", Tone.Warn);
        }

        if (faults.Edits is { Count: > 0 } edits)
        {
            c.Line($"since {edits[^1].At:HH:mm:ss}: {edits[^1].What}", Tone.Dim);
        }
    }

    /// <param name="from">Who sends.</param>
    /// <param name="to">Who hears it, or not.</param>
    /// <param name="plan">What was asked.</param>
    /// <param name="observed">By the one who hears; null without an answer.</param>
    /// <param name="since">How long the plan has been in force: it is blamed for nothing that was heard before.</param>
    internal static Cell Mark(string from, string to, FaultPlan plan, LinkStatus? observed, TimeSpan since) =>
        (from == to, plan.IsCut(new NodeId(from), new NodeId(to)), observed?.Reachable) switch
        {
            (true, _, _) => Cell.Dim("-"),
            (_, _, null) => Cell.Dim("?"),
            (_, false, true) => Cell.Good("ok"),
            (_, true, false) => Cell.Bad("cut"),
            (_, false, false) => since < Settling ? Cell.Dim("?") : Cell.Warn("unheard"),
            (_, true, true) => since - TimeSpan.FromMilliseconds(observed.LastHeardMillisAgo ?? 0) < Settling ? Cell.Bad("cut") : Cell.Warn("leaks"),
        };
}
