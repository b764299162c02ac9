using System.Diagnostics;
using ActorLab.Seeded;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Ends a run in which actors fail again and again while its time stands still, and names the exception.</summary>
internal sealed class RestartLoops(World world)
{
    private const int MaxFailures = FailureWatch.MaxFailures;

    private long _restedAt = -1;
    private int _failures;

    public void Failed(IActorRef actor, Exception thrown)
    {
        _failures = world.RestedAt == _restedAt ? _failures + 1 : 1;
        _restedAt = world.RestedAt;
        if (_failures == MaxFailures)
        {
            var cause = thrown.GetBaseException();
            var place = HookSwitch.Outside(() => Caller.In(new StackTrace(cause, fNeedFileInfo: true)));
            world.End(new Escaped($"{world.Process.Title} is in a loop of restarts ({MaxFailures:N0} failures without a pause). "
                + $"{actor.Path.ToStringWithoutAddress()} throws {cause.GetType().Name}{place}: {cause.Message}")
            {
                Judge = AgentJudges.RestartLoops,
            });
        }
    }
}
