using ActorLab.Checking.Kernel;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The result of replaying a story.</summary>
public sealed class Replayed
{
    private readonly StoryJudge _judge;
    private readonly Seq<Fairness> _fairness;

    internal Replayed(Story story, StoryJudge judge, Seq<Fairness> fairness) => (Story, _judge, _fairness) = (story, judge, fairness);

    public Story Story { get; }

    /// <summary>Returns a clause that explains why the story does not violate a property, or null if it does violate it.</summary>
    /// <param name="property">The property; null to ask whether the story ends in a failed step.</param>
    /// <param name="fairness">The fairness conditions to apply; null for the scenario's own.</param>
    public string? WhyNot(Property? property, Seq<Fairness>? fairness = null) => _judge.WhyNot(property, fairness ?? _fairness);

    /// <summary>Reads the last world.</summary>
    public T InTheEnd<T>(Func<IWorld, T> read) => _judge.ReadLast(read);

    /// <inheritdoc cref="Property.HeadlineOfFailure"/>
    public string? HeadlineOf(Property violated)
    {
        var faults = new FaultsSoFar
        {
            Stopped = NodesOf(step => step.Kind == StepKind.Crash || step.Torn is not null),
            WrongClocks = NodesOf(step => step is { Clock: { } clock, Time.TotalMicroseconds: var now }
                && (now < clock.Earliest || now > clock.Latest)),
            LostMessages = Story.Steps.Any(step => step.Kind == StepKind.Drop),
            RepeatedMessages = Story.Steps.Any(step => step.Kind == StepKind.Duplicate),
        };
        return InTheEnd(world => violated.HeadlineOfFailure(world, faults));

        Set<NodeId> NodesOf(Func<StoryStep, bool> isFault) => Story.Steps.Where(isFault).Select(step => step.Where.Node).ToSet();
    }

    /// <summary>The number of steps after which no run avoids the violation; 0 if none ever did.</summary>
    public int PointOfNoReturn(Property.Always property) => _judge.PointOfNoReturn(property);

    public override string ToString() => Story.ToString();
}
