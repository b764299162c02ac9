using System.Globalization;
using ActorLab.Agent;
using ActorLab.BrowserCluster;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The frames and the record of messages of the bank or a program, from the reader's first move until now.</summary>
internal sealed record AkkaSeen(ClusterMoment Start, ClusterMoment Now)
{
    public IEnumerable<NodeSnapshot> Running =>
        Now.Akka.Nodes.Where(node => node is { Life: NodeState.Running, View.HasEnded: false }).Select(node => node.View!);

    /// <summary>The nodes that have the ticket machine, also frozen ones.</summary>
    public string[] Machines => Array.Find(Now.Akka.Singletons, singleton => singleton.Path == "/user/tickets")?.Homes ?? [];

    /// <summary>The customers' requests that have ended, the oldest first.</summary>
    public List<LoggedOperation> Requests =>
        [.. Moments.SelectMany(moment => moment.Operations.Reverse()).Distinct().Except(Start.Operations)];

    /// <summary>After an edit, the program has begun anew.</summary>
    private IEnumerable<ClusterMoment> Moments => Now.Path() is var path && path.Contains(Start) ? path.Skip(Start.Number + 1) : path;

    /// <summary>What a running node knows; null for any other.</summary>
    public NodeSnapshot? View(string node) => Running.FirstOrDefault(view => view.Node == node);

    public GossipMember? Member(string node, string seenBy) => View(seenBy)?.Gossip.Members.LastOrDefault(member => member.Node == node);

    public bool IsDown(string node) => Now.Akka.Nodes.Any(known => known.Name == node && known.Life == NodeState.Down);

    public bool HasRestarted(string node) => View(node) is { } view && view.Uid != (this with { Now = Start }).View(node)?.Uid;

    public bool Had<TFault>() => Now.Recorded.Skip(Start.Recorded.Count).Any(fault => fault.Action is TFault);

    public IEnumerable<HeldValue> Values(string part) => Now.Akka.Values!.Where(value => value.Part == part);

    /// <summary>Whether a command has answered with this line.</summary>
    public bool HasPrinted(string line) => Moments.SelectMany(moment => moment.Answered.Prepend(moment.Reply))
        .Any(reply => reply?.Outputs.SelectMany(Observation.LinesOf).Contains(line) == true);

    /// <summary>What has happened to messages of one class, or with a null to actors.</summary>
    public IEnumerable<MessageStep> Steps(HopEvent what, string? message = null) =>
        Moments.SelectMany(moment => moment.Messages.Steps).Where(step => step.What == what && step.Hop?.Message.Type == message);

    public int Count(string actor, HopEvent what, string? message = null) => Steps(what, message).Count(step => step.Actor.Name == actor);

    /// <summary>A field of one of the program's actors; null if there is no such actor.</summary>
    public string? Field(string actor, string name) => Actor(actor)?.Glimpse?.Fields.Fields.First(field => field.Name == name).Text;

    public int Number(string actor, string name) => int.Parse(Field(actor, name) ?? "0", CultureInfo.InvariantCulture);

    public int InMailbox(string actor, string message) => Actor(actor)?.Mailbox.Count(hop => hop.Message.Type == message) ?? 0;

    public bool IsUnderWay(string message) => Now.Messages.After!.Remote.Exists(remote => remote.Hop.Message.Type == message);

    /// <summary>What has happened since a condition first held; null if it never has.</summary>
    public AkkaSeen? Since(Func<AkkaSeen, bool> condition) =>
        Moments.FirstOrDefault(moment => condition(this with { Now = moment })) is { } first ? this with { Start = first } : null;

    private ActorState? Actor(string name) => Now.Messages.After!.Actors.Values.FirstOrDefault(actor => actor.Place.Name == name);
}
