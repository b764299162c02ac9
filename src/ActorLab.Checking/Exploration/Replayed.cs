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
    internal T InTheEnd<T>(Func<IWorld, T> read) => _judge.ReadLast(read);

    /// <summary>The number of steps after which no run avoids the violation; 0 if none ever did.</summary>
    internal int PointOfNoReturn(Property.Always property) => _judge.PointOfNoReturn(property);

    public override string ToString() => Story.ToString();
}
