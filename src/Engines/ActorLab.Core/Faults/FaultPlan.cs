using System.Text.Json.Serialization;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>One direction of a link.</summary>
[MemoryPackable]
public readonly partial record struct Link(NodeId From, NodeId To) : IComparable<Link>
{
    public int CompareTo(Link other) => From.CompareTo(other.From) is var first and not 0 ? first : To.CompareTo(other.To);

    /// <summary>Parses a link written as <c>n1&gt;n2</c>.</summary>
    /// <exception cref="FormatException">The text is not of that form, or names the same node twice.</exception>
    public static Link Parse(string text) =>
        text?.Split('>') is not [{ Length: > 0 } from, { Length: > 0 } to]
            ? throw new FormatException($"\"{text}\" is not one direction of a link; write it as n1>n2.")
        : from == to ? throw new FormatException($"{text} is not a link: both ends are the same node.")
        : new Link(new NodeId(from), new NodeId(to));

    public override string ToString() => $"{From}>{To}";
}

/// <summary>
/// The current and scheduled faults, as data. The console edits the plan, nodes apply its current faults, and the simulator and <c>fault
/// run</c> play its schedule.
/// </summary>
/// <param name="Version">Increases with every edit, so that a late copy of an old plan is ignored.</param>
/// <param name="Cuts">The links that are cut. Each direction is listed separately.</param>
[MemoryPackable]
public sealed partial record FaultPlan(long Version, Set<Link> Cuts)
{
    public static readonly FaultPlan None = new(0, Set<Link>.Empty);

    /// <summary>The faults of messages between nodes. Each link uses the first rule that matches it.</summary>
    public Seq<LinkFaults> Messages { get; init; }

    /// <summary>Rules for messages, which apply in addition to <see cref="Messages"/>.</summary>
    public Seq<LinkRule> Links { get; init; }

    /// <summary>The scheduled faults, with times measured from the start of the run.</summary>
    public Seq<ScriptedFault> Schedule { get; init; }

    /// <summary>Of an application: the <see cref="FaultAction.Journal"/> and <see cref="FaultAction.CrashAtWrite"/> in force.</summary>
    [MemoryPackIgnore]
    [System.Text.Json.Serialization.JsonIgnore]
    public Seq<FaultAction> OfJournals { get; init; }

    /// <summary>The clocks of a running lab. Files set clocks in their schedule, with <see cref="FaultAction.Clock"/>.</summary>
    [JsonIgnore]
    [MemoryPackIgnore]
    public ClockPlan Clocks { get; init; } = ClockPlan.None;

    public bool IsCut(NodeId from, NodeId to) => !Cuts.IsEmpty && Cuts.Contains(new Link(from, to));

    /// <summary>All the rules that apply to messages from one node to another.</summary>
    public Seq<LinkRule> RulesFor(NodeId from, NodeId to)
    {
        var rules = Links.Where(rule => rule.Concerns(from, to)).ToSeq();
        return Messages.IsEmpty ? rules : [.. rules, .. LinkRule.Of(LinkFaults.Find(Messages, from, to))];
    }

    /// <summary>Returns the next version of the plan, with its cuts replaced by these.</summary>
    public FaultPlan WithCuts(IEnumerable<Link> cuts) => this with { Version = Version + 1, Cuts = Set.Of(cuts) };
}
