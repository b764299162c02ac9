using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The settings of a run. They need no nodes, so bad input is refused before any process starts.</summary>
internal sealed record TestSetup(Func<IRunNodes, Run> On)
{
    private const int UsersPerClient = 2;

    /// <summary>Enough to keep operations under way during every fault, and to leave a small machine time to start processes.</summary>
    private const int UsualRate = 50;

    private const int MutantRate = 200;

    /// <exception cref="BadInput">It has no workload, or its faults make no sense here.</exception>
    public static TestSetup Of(TestSubject subject, TestRequest request, ScenarioBoard board, ScenarioPlan plan, Set<NodeId> ids, LabShape shape)
    {
        var scenario = board.Build(plan);
        var (workload, judges) = subject.WorkloadOf(subject.Form, scenario, plan, ids);

        // A mutant whose roles act by themselves can still be caught. It cannot be found to hold.
        if (workload.Clients.IsEmpty && workload.First.IsEmpty && subject.Mutant is null)
        {
            throw new BadInput($"{request.Name} has no workload, so a test would have nothing to check: "
                + "give its family a Load, or its scenario a Workload.");
        }

        var faults = subject.PlanFor(request, scenario, ids);
        new FaultPlanCheck(ids, "the lab", board.Build, () => [scenario]) { Host = FaultHosts.RoleProcesses }.Require(faults);
        FaultStriker.RequirePossible(faults, forgets: shape.Store == "memory");

        var users = request.Clients ?? Math.Max(1, workload.Clients.Count * UsersPerClient);
        var rate = request.Rate ?? Math.Min(subject.Mutant is null ? UsualRate : MutantRate, users / workload.Think.TotalSeconds);

        // "All" may be none: an algorithm need not promise to survive any fault.
        var promisesNone = request.Faults is null or FaultList.All && FaultSpans.FaultsOf(faults).IsEmpty;
        return new(nodes => new Run(nodes, workload, faults, judges)
        {
            Seed = request.Seed,
            Time = request.Time,
            NeedsFault = request.NeedsFault() && !promisesNone,
            Pace = new Pace(users, rate),
            RecoversWithin = request.Recovery ?? subject.Form.Test.RecoversWithin,
        });
    }
}
