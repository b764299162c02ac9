using System.Text;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>One step of a story.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Where">
/// The address that took the turn, or the message's receiver. For a step of a whole node, the node's first address.
/// </param>
/// <param name="Input">What triggered the turn, or the message that was lost or duplicated; null for crashes.</param>
/// <param name="Before">The state before the turn; null if there was no earlier state, or the step is not a turn.</param>
/// <param name="After">The state after the turn; null if the step is not a turn.</param>
/// <param name="Effects">The effects of the turn that were carried out.</param>
/// <param name="Torn">Where in the turn the node crashed, in a sentence; null if it did not.</param>
/// <param name="Error">What the turn threw; null if it did not.</param>
public sealed record StoryStep(
    StepKind Kind, Address Where, Input? Input, object? Before, object? After, Seq<Effect> Effects,
    string? Torn = null, string? Error = null)
{
    /// <summary>The step of a behaviour that stays in one world forever, because fairness does not force any other step.</summary>
    public static readonly StoryStep Stutter = Of("nothing happens any more", []);

    /// <summary>Creates a step of a shared-variable model.</summary>
    /// <param name="label">Such as <c>p1: enter</c>.</param>
    /// <param name="changes">The variables that it changed.</param>
    /// <param name="error">What it threw; null if it did not.</param>
    public static StoryStep Of(string label, Seq<Difference> changes, string? error = null) =>
        new(StepKind.Step, default, null, null, null, [], Error: error) { Label = label, Changed = changes };

    /// <summary>The label of a model's step; null for a role's step.</summary>
    public string? Label { get; init; }

    /// <summary>The process that took a model's step; null for a role's step.</summary>
    public string? Process { get; init; }

    /// <summary>The variables that a model's step changed.</summary>
    public Seq<Difference> Changed { get; init; }

    /// <summary>False if a crash undid the turn before it reached the disk. Observers never see such a turn.</summary>
    public bool Counts { get; init; } = true;

    /// <summary>True time after the step; null where the scenario has no clocks.</summary>
    public TimeSpan? Time { get; init; }

    /// <summary>The clock interval that the turn read; null if it did not read the clock, or the scenario has no clocks.</summary>
    public ClockInterval? Clock { get; init; }

    /// <summary><see cref="Clock"/> and the true time as text; null if the turn did not read the clock.</summary>
    public string? Reading => Clock is { } clock ? $"reads its clock: {clock}{(Time is null ? "" : $", when it is {TimeText}")}" : null;

    /// <summary>At a restart, the first turn of each role of the node.</summary>
    public Seq<StoryStep> Boots { get; init; }

    /// <summary>What a model draws of the world after the step.</summary>
    public Seq<Core.Figures.Figure> Figures { get; init; }

    /// <summary>The step as a role's turn; null if it is none, or if it failed.</summary>
    public Happening? Turn => Input is null || After is null
        ? null
        : new Happening(Where, Input, Input is Core.Input.Boot ? null : Before, After, Effects) { ClockRead = Clock };

    public string BeforeText => Canonical.Text(Before);

    public string AfterText => Canonical.Text(After);

    /// <summary>What the turn changed; empty where there was no turn, and at a boot.</summary>
    public Seq<Difference> Changes =>
        Label is not null ? Changed : Before is null || After is null ? Seq<Difference>.Empty : Canonical.Differences(Before, After);

    /// <summary>A one-line description of the step, such as <c>n1/acceptor receives Prepare { .. } from n4/proposer</c>.</summary>
    public string Text => (Kind, Input) switch
    {
        (StepKind.Step, _) => Label!,
        (StepKind.Operation, Input.Deliver deliver) => $"{Where} is asked for {Canonical.Text(deliver.Message)}",
        (StepKind.Deliver, Input.Deliver deliver) =>
            $"{Where} receives {Canonical.Text(deliver.Message)} from {deliver.Sender}",
        (StepKind.Drop, Input.Deliver deliver) => $"{Letter(deliver)} is lost",
        (StepKind.Duplicate, Input.Deliver deliver) => $"{Letter(deliver)} gets a second copy",
        (StepKind.Lost, Input.Deliver deliver) => $"{Letter(deliver)} finds the node down",
        (StepKind.Expire, Input.Expire expire) => $"{Where}: timer {expire.Timer.Name} expires",
        (StepKind.Crash, _) => $"{Where.Node} crashes",
        (StepKind.Restart, _) => $"{Where.Node} restarts",
        (StepKind.Finish, Input.Deliver deliver) => $"{Where} is done with {Canonical.Text(deliver.Message)}",
        (StepKind.Tick, _) => $"time passes: it is {TimeText}",
        _ => $"{Where} boots",
    };

    private string TimeText => FormattableString.Invariant($"{Time?.TotalMilliseconds:0.###} ms");

    private string Letter(Input.Deliver deliver) => $"{Canonical.Text(deliver.Message)} from {deliver.Sender} to {Where}";
}

/// <summary>A message that was sent and has not arrived.</summary>
public sealed record MessageUnderWay(Address From, Address To, object Message);

/// <summary>A path through the worlds of a scenario or model, such as a counterexample.</summary>
/// <param name="Boots">The first turn of every role, in the order of the placements.</param>
/// <param name="Steps">The steps after the boots, in order.</param>
public sealed record Story(Seq<StoryStep> Boots, Seq<StoryStep> Steps)
{
    /// <summary>The index of the initial world, followed by the index of the step taken from each world. A replay needs these.</summary>
    public Seq<int> Ordinals { get; init; }

    /// <summary>For a story that ends in an endless cycle, the number of steps before the cycle begins; null for a finite story.</summary>
    public int? LoopsTo { get; init; }

    /// <summary>
    /// The messages in the network at the end; null if unknown. A message that was sent but is not among them, and was neither
    /// received nor lost, has no effect: its receiver ignores it, or a copy of it was already under way.
    /// </summary>
    public Seq<MessageUnderWay>? UnderWay { get; init; }

    /// <summary>Formats the story with one line per step, followed by what the step changed and sent.</summary>
    public override string ToString() => Marked((_, _) => []);

    /// <param name="marks">The lines to add below a step, given its number: from 1, and 0 for a first boot.</param>
    public string Marked(Func<StoryStep, int, IEnumerable<string>> marks)
    {
        var text = new StringBuilder();
        foreach (var step in Boots.Where(step => !step.Effects.IsEmpty || !step.Changed.IsEmpty || step.Error is not null))
        {
            Append(text, "-", step, marks(step, 0));
        }

        for (var i = 0; i < Steps.Count; i++)
        {
            if (LoopsTo == i)
            {
                text.Append("    the rest repeats forever:\n");
            }

            Append(text, $"{i + 1}", Steps[i], marks(Steps[i], i + 1));
        }

        return text.ToString();
    }

    private static void Append(StringBuilder text, string number, StoryStep step, IEnumerable<string> marks)
    {
        text.Append(number.PadLeft(3)).Append(' ').Append(step.Text).Append('\n');
        foreach (var line in Details(step).Concat(step.Boots.SelectMany(Details)).Concat(marks).Where(line => line is not null))
        {
            text.Append("      ").Append(line).Append('\n');
        }
    }

    private static IEnumerable<string?> Details(StoryStep step) =>
    [
        step.Reading,
        .. step.Changes.Select(change => change.ToString()),
        .. step.Effects.Select(TextOf),
        step.Torn,
        step.Error,
    ];

    private static string TextOf(Effect effect) => effect switch
    {
        Effect.Send send => $"sends {Canonical.Text(send.Message)} to {send.To}",
        Effect.StartTimer start => $"starts timer {start.Timer.Name}",
        Effect.CancelTimer cancel => $"cancels timer {cancel.Name}",
        Effect.StartWork start => $"begins {Canonical.Text(start.Work)}",
        Effect.CancelWork cancel => $"gives up {cancel.Name}",
        Effect.Report report => $"reports {Canonical.Text(report.Event)}",
        Effect.Note note => $"# {note.Text}",
        _ => effect.ToString(),
    };
}
