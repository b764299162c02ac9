using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>
/// Runs a fresh <see cref="BenOrProcess"/> for each command <c>decide</c>. The protocol assumes that no message is lost, so hosts ask each
/// other for what they miss.
/// </summary>
/// <param name="nodes">All nodes of the lab.</param>
public sealed class Host(Set<NodeId> nodes) : IRole<HostState, HostDisk, HostMessage>, IServes<HostState, Decide, HostMessage>
{
    public const string Role = "process";

    /// <summary>Beyond the bound, rounds can go on for ever.</summary>
    public const int MaxRounds = 500;

    internal static readonly TimeSpan DefaultLimit = TimeSpan.FromSeconds(10);

    /// <summary>An undecided process keeps asking for ten minutes. After the first decision, the convener waits two seconds for the rest.</summary>
    private const int LifeTicks = 3_000, GraceTicks = 10;

    private const int MaxResent = 64;

    private static readonly Timer Tick = Timer.Fixed("tick", TimeSpan.FromMilliseconds(200));

    public HostDisk EmptyDisk { get; } = new(Map<NodeId, long>.Empty);

    public bool KeepsTime => true;

    public HostState Boot(HostDisk disk, Turn<HostMessage> turn) => new(disk, default, null, null);

    public HostState Serve(HostState state, Invoke invoke, Decide plan, Turn<HostMessage> turn)
    {
        var self = turn.Self.Node;
        var refusal = !plan.Nodes.IsSubsetOf(nodes) ? $"There are {plan.Inputs.Count} inputs, but this lab has only {Counted.Of(nodes.Count, "node")}."
            : !plan.Nodes.Contains(self) ? $"{self} has no input: ask one of {string.Join(", ", plan.Nodes)}."
            : state.Caller is not null ? $"{self} is still waiting for a decision: try again, or ask another node."
            : null;
        if (refusal is not null)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        var instance = new Instance(self, state.Disk.Joined.Find(self) + 1, plan);
        var caller = new Caller(invoke.Operation, (int)((invoke.Limit ?? DefaultLimit) * 0.9 / Tick.Latest), new Tally(plan, default));
        return Join(state, instance, turn) with { Caller = caller };
    }

    public HostState Receive(HostState state, Address sender, HostMessage message, Turn<HostMessage> turn)
    {
        var instance = message.Instance;
        state = instance.Number > state.Disk.Joined.Find(instance.Convener) ? Join(state, instance, turn) : state;
        if (state.Parts.Find(instance.Convener) is not { } part || part.Instance != instance)
        {
            return state; // replaced by a newer instance, or joined before a crash
        }

        switch (message)
        {
            case HostMessage.Step step when part.IsWaiting:
                return Run(state, part, turn, (process, inner) => process.Receive(part.Process, sender, step.Message, inner));
            case HostMessage.Resend resend:
                foreach (var said in part.Said.Where(said => said.Content().Position >= resend.From).Take(MaxResent))
                {
                    Send(part, sender, said, turn);
                }

                Announce(part, turn);
                return state;
            case HostMessage.Decided decided when state.Caller is { } caller && !caller.Tally.Decisions.ContainsKey(sender.Node):
                var tally = caller.Tally with { Decisions = caller.Tally.Decisions.Set(sender.Node, decided.Decision) };
                return Wait(state, caller with { Tally = tally, TicksLeft = Math.Min(caller.TicksLeft, GraceTicks) }, turn);
            default:
                return state; // it has decided, or has answered its user
        }
    }

    public HostState Expire(HostState state, Timer timer, Turn<HostMessage> turn)
    {
        foreach (var (convener, part) in state.Parts.Where(one => one.Value.IsWaiting || (one.Key == turn.Self.Node && state.Caller is not null)))
        {
            turn.Tell(AddressesOf(part.Instance.Plan.Nodes.Remove(turn.Self.Node)), new HostMessage.Resend(part.Instance, part.Process.At));
            state = state with { Parts = state.Parts.Set(convener, part with { TicksLeft = part.TicksLeft - 1 }) };
        }

        state = state.Caller is { } caller ? Wait(state, caller with { TicksLeft = caller.TicksLeft - 1 }, turn) : state;
        if (IsBusy(state))
        {
            turn.Start(Tick);
        }

        return state;
    }

    private static bool IsBusy(HostState state) => state.Caller is not null || state.Parts.Values.Any(part => part.IsWaiting);

    private static Seq<Address> AddressesOf(Set<NodeId> some) => [.. some.Select(node => new Address(node, Role))];

    private static BenOrProcess ProcessFor(Decide plan) => plan.IsByzantine
        ? new ByzantineProcess(AddressesOf(plan.Nodes), plan.T, plan.Inputs)
        : new BenOrProcess(AddressesOf(plan.Nodes), plan.T, [0, 1], plan.Inputs);

    private static HostState Join(HostState state, Instance instance, Turn<HostMessage> turn)
    {
        if (!IsBusy(state))
        {
            turn.Start(Tick);
        }

        var (booted, _) = turn.Nest<BenOrMessage, BenOrState>(inner => ProcessFor(instance.Plan).Boot(Consensus.ConsensusDisk.Empty, inner));
        var part = new Part(instance, booted, [], LifeTicks) { Strategy = instance.Plan.Traitors.Find(turn.Self.Node) };
        state = state with { Disk = new HostDisk(state.Disk.Joined.Set(instance.Convener, instance.Number)), Latest = instance.Convener };
        return Run(state, part, turn, (process, inner) => process.Expire(booted, Consensus.Inputs.Begin, inner));
    }

    /// <summary>Takes a turn of the process, and sends what it says.</summary>
    private static HostState Run(HostState state, Part part, Turn<HostMessage> turn, Func<BenOrProcess, Turn<BenOrMessage>, BenOrState> handler)
    {
        var (after, effects) = turn.Nest<BenOrMessage, BenOrState>(inner => handler(ProcessFor(part.Instance.Plan), inner));
        foreach (var effect in effects)
        {
            if (effect is Effect.Send { Message: BenOrMessage said } send)
            {
                part = Send(part.Said is [.., var last] && last == said ? part : part with { Said = part.Said.Add(said) }, send.To, said, turn);
            }
            else
            {
                turn.Pass(effect);
            }
        }

        part = part with { Process = after };
        Announce(part, turn);
        return state with { Parts = state.Parts.Set(part.Instance.Convener, part) };
    }

    private static Part Send(Part part, Address to, BenOrMessage truth, Turn<HostMessage> turn)
    {
        var said = part.Strategy is null ? [truth]
            : BenOrLies.Strategies(part.Instance.Plan.Nodes).First(one => one.Name == part.Strategy).Instead(turn.Self, to, truth);
        foreach (var message in said)
        {
            turn.Tell(to, new HostMessage.Step(part.Instance, (BenOrMessage)message));
        }

        if (said is [var only] && only.Equals(truth))
        {
            return part;
        }

        if (said.IsEmpty)
        {
            turn.NoteSilence($"{to}");
        }
        else
        {
            turn.NoteLie(to);
        }

        return part with { Victims = part.Victims.Add(to.Node) };
    }

    private static void Announce(Part part, Turn<HostMessage> turn)
    {
        if (part.Decision is { } decision)
        {
            turn.Tell(new Address(part.Instance.Convener, Role), new HostMessage.Decided(part.Instance, decision));
        }
    }

    private static HostState Wait(HostState state, Caller caller, Turn<HostMessage> turn)
    {
        var (plan, decisions) = caller.Tally;
        if (caller.TicksLeft > 0 && decisions.Count < plan.Loyal.Count)
        {
            return state with { Caller = caller };
        }

        if (decisions.IsEmpty)
        {
            turn.Doubt(caller.Operation, $"No decision in time: {turn.Self.Node} is in round {state.Parts[turn.Self.Node].Round}, "
                + $"and each step waits for {plan.Inputs.Count - plan.T} of the {plan.Inputs.Count} processes.");
        }
        else
        {
            turn.Answer(caller.Operation, caller.Tally);
        }

        return state with { Caller = null };
    }
}
