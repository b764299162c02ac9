using System.Buffers;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using MemoryPack;

namespace ActorLab.Tests.AtomicCommit;

/// <summary>Two-phase commit of something else than money: values by key, as the shards of a store have them.</summary>
public sealed class OtherWorkTests
{
    private static readonly Set<NodeId> Shards = [new NodeId("n2"), new NodeId("n3")];

    private static readonly CommitOptions Patient = CommitOptions.Default with { Patient = true };

    /// <summary>No shard shows a write that another has not.</summary>
    private static readonly Property AllOrNothing = new Property.Always(
        "All Or Nothing", "When nobody is in doubt, all shards have the values of the same write.",
        world => world.All<ParticipantState<Shard>>().Select(one => one.State).ToList() is var shards
            && (shards.Exists(shard => !shard.Disk.Prepared.IsEmpty) || world.All<CoordinatorState>().Any(one => !one.State.Open.IsEmpty)
                || shards.Select(shard => shard.Disk.Values.FindOr("colour", "none")).Distinct().Count() == 1));

    [Fact]
    [Trait("Tier", "CI")]
    public void Two_writes_of_the_same_keys_commit_or_abort_on_all_shards()
    {
        var result = ModelChecker.Check(Scenario(Patient, writes: 2));
        Assert.True(result.Passed, $"{result.Failure?.Message} {result.Counterexample}");
        Assert.Equal(VerdictKind.Reached, result["All Commit"].Kind);
        Assert.Equal(VerdictKind.Reached, result["All Abort"].Kind);
    }

    [Fact]
    public void A_crash_anywhere_breaks_nothing()
    {
        var result = ModelChecker.Check(Scenario(CommitOptions.Default, writes: 1) with { Faults = new FaultBudget(Crashes: 1) });
        Assert.True(result.Passed, $"{result.Failure?.Message} {result.Counterexample}");
    }

    /// <summary>The check can fail: this shard forgets what it promised.</summary>
    [Fact]
    public void A_shard_that_forgets_its_vote_is_caught()
    {
        var result = ModelChecker.Check(
            Scenario(CommitOptions.Default, writes: 1, new Forgetful(CommitOptions.Default)) with { Faults = new FaultBudget(Crashes: 1) });
        Assert.Contains(result.Verdicts, verdict => verdict.Kind == VerdictKind.Violated);
    }

    [Fact]
    public void What_shards_hear_and_keep_survives_the_codec()
    {
        var role = Scenario(Patient, writes: 1).Placements[^1].Role;
        var bytes = new ArrayBufferWriter<byte>();
        var t = new TransactionId(new NodeId("n1"), 1, 1);
        var request = new VoteRequest<Map<string, string>>(t, Map.Of(("colour", "red")), Shards, t);
        role.WriteMessage(bytes, request);
        Assert.Equal(request, role.ReadMessage(bytes.WrittenSpan));
        var summary = Simulator.RunMany(
            Scenario(CommitOptions.Default, writes: 2),
            new SimulationOptions { VirtualTime = TimeSpan.FromSeconds(8), Quiet = TimeSpan.FromSeconds(4), Faults = FaultMixes.Restless }, Seeds.Of(20));
        summary.RequireHolds(Seeds.Reproduce(nameof(OtherWorkTests)));
        Assert.InRange(summary.RunsThatReached("All Commit"), 1, 20);
    }

    private static Scenario Scenario(CommitOptions options, int writes, Participant<Shard, Map<string, string>>? shard = null) =>
        CommitScenario.Protocol(
            "shards", [new NodeId("n1")], Shards, RoleBinding.Of(new ShardCoordinator(options)),
            RoleBinding.Of(shard ?? new Participant<Shard, Map<string, string>>(Shard.Empty, options))) is var scenario
            ? scenario with
            {
                Workload = [.. new[] { "red", "blue" }.Take(writes).Select((colour, i) => new PlannedOperation(
                    scenario.Placements[0].Address, new Invoke(i + 1, new WriteAll(Shards.ToMap(node => node, _ => Map.Of(("colour", colour)))))))],
                Properties = [.. scenario.Properties, AllOrNothing, .. writes > 1 ? CommitProperties.Cases : CommitProperties.Cases.Take(1)],
            }
            : null!;

    private sealed class Forgetful(CommitOptions options) : Participant<Shard, Map<string, string>>(Shard.Empty, options)
    {
        public override ParticipantState<Shard> Boot(Shard disk, Turn<CommitMessage> turn) => base.Boot(disk with { Prepared = default }, turn);
    }
}

/// <summary>What a user writes, by shard.</summary>
[MemoryPackable]
public sealed partial record WriteAll(Map<NodeId, Map<string, string>> Values);

/// <summary>Values by key, each locked while a write of it is in doubt.</summary>
[MemoryPackable]
public sealed partial record Shard(
    Map<string, string> Values, Map<TransactionId, Prepared<Map<string, string>>> Prepared, Map<TransactionId, Decision> Decided,
    Map<NodeId, TransactionId> Oldest) : IParticipantDisk<Shard, Map<string, string>>
{
    public static readonly Shard Empty = new(default, default, default, default);

    public string? WhyNot(Map<string, string> work, NodeId self) =>
        Prepared.Values.SelectMany(prepared => prepared.Changes.Keys).FirstOrDefault(work.ContainsKey) is { } key ? $"{key} is locked on {self}" : null;

    public Shard Do(Map<string, string> work) => this with { Values = Values.SetAll(work) };

    public Shard WithLog(
        Map<TransactionId, Prepared<Map<string, string>>> prepared, Map<TransactionId, Decision> decided, Map<NodeId, TransactionId> oldest) =>
        this with { Prepared = prepared, Decided = decided, Oldest = oldest };
}

internal sealed class ShardCoordinator(CommitOptions options) : Coordinator<Map<string, string>>(options), IServes<CoordinatorState, WriteAll, CommitMessage>
{
    public byte OperationTag => 20;

    public CoordinatorState Serve(CoordinatorState state, Invoke invoke, WriteAll command, Turn<CommitMessage> turn) =>
        Begin(state, invoke.Operation, command.Values, turn);
}
