using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Testing;

/// <summary>Finds the leader among a spec's roles, and checks their properties as <c>live verdict</c> does in a lab.</summary>
internal sealed class RoleWatch(LabSpec spec, SpecSubject? subject) : IDisposable
{
    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, Lazy<Task<NodeId>>> _leaders = [];
    private readonly RunWatch _watch = new(
        new WatchedRun(spec.Setup.Plan, spec.Setup.Scenario, subject?.Form ?? FormOf(spec.Setup.Scenario), subject?.Judge),
        new TurnSource(spec.Setup.FeedDir!));

    /// <summary>All scripts that ask at one barrier share one search.</summary>
    public Task<NodeId> LeaderAt(string barrier, Set<NodeId> among) => _leaders.GetOrAdd(barrier, _ => new(() => AwaitLeader(among))).Value;

    public async Task AssertProperties(string[] names)
    {
        var verdicts = Verdicts();
        var known = verdicts.Select(verdict => verdict.Name).ToList();
        if (known.Count == 0)
        {
            throw new SpecFailure("This spec runs no algorithm with properties.");
        }

        if (names.Except(known).FirstOrDefault() is { } unknown)
        {
            throw new SpecFailure($"There is no property '{unknown}'. There are: {string.Join(", ", known)}.");
        }

        string? breach = null;
        await Patience.AwaitAssert(() =>
        {
            verdicts = Verdicts();
            breach = BreachIn(verdicts);
            if (breach is null)
            {
                RequireEvidence(verdicts, names);
            }
        });
        if (breach is not null)
        {
            throw new SpecFailure(breach);
        }
    }

    public void Dispose() => _watch.Dispose();

    private static ClusterForm FormOf(Scenario scenario) => new(scenario.Name, "", _ => scenario);

    private static void RequireEvidence(IReadOnlyList<RunFinding> verdicts, string[] names)
    {
        var lacking = verdicts.Where(verdict => verdict.Verdict != VerdictKind.Holds).ToList();
        var needsAny = names.Length == 0 && lacking.Count == verdicts.Count;
        if (lacking.Find(verdict => needsAny || names.Contains(verdict.Name)) is { } first)
        {
            throw new SpecFailure($"There is no evidence for {first.Name}. {first.Sentence}") { Kind = FailureKind.NoEvidence };
        }
    }

    /// <summary>A turn that throws or fails an assertion is in no feed, so the roles themselves are asked too.</summary>
    private string? BreachIn(IReadOnlyList<RunFinding> verdicts) =>
        verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated)
            .Select(verdict => $"{verdict.Name} is broken. {verdict.Sentence}")
            .Concat(spec.Nodes.SelectMany(node => node.RoleFailures))
            .FirstOrDefault();

    private IReadOnlyList<RunFinding> Verdicts()
    {
        lock (_lock)
        {
            var now = TraceRing.Now;
            while (_watch.Advance(isUrgent: true) < now)
            {
                // It works in slices.
            }

            return _watch.Verdicts(now, gap: null);
        }
    }

    private async Task<NodeId> AwaitLeader(Set<NodeId> among)
    {
        if (subject?.Form.Leading is null)
        {
            throw new SpecFailure("This spec has no leader: SpecOptions.For needs an algorithm whose ClusterForm has Leading.");
        }

        var leader = default(NodeId);
        await Patience.AwaitAssert(() =>
        {
            var claims = from node in spec.Nodes
                         from role in node.Roles
                         let term = subject.TermLed(role.Address, role.DurableState)
                         where term is not null
                         orderby term descending, among.Contains(node.Name) descending
                         select node.Name;
            leader = claims.FirstOrDefault();
            Assert.True(among.Contains(leader), $"None of {among} is the leader.");
        });
        spec.Say($"{leader} is the leader");
        return leader;
    }
}
