using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Keeps the checker within the bounds of a part. They apply to any solution, whatever counters it has.</summary>
internal sealed class PartBounds
{
    private readonly ExerciseTask _task;
    private readonly Part.Checked _part;
    private readonly Referee _referee;
    private readonly Observer<Spent> _spent;

    public PartBounds(ExerciseTask task, Part.Checked part, Referee referee)
    {
        (_task, _part, _referee) = (task, part, referee);
        _spent = new("bounds", new Spent(0, 0, 0, false), After);
    }

    public Observer Observer => _spent;

    public bool Allow(IWorld world)
    {
        var spent = world.Observed(_spent);
        return !spent.IsOver
            && (_part.MaxOpen is not { } max || world.Observed(_referee.Observer).Open.Count <= max)
            && (_part.Crashes.IsEmpty || _task.Nodes.All(node => world.IsUp(node) || MayBeDown(node, spent)));
    }

    private bool MayBeDown(Address node, Spent spent) =>
        _part.Crashes.Skip(spent.Restarts) is [var next, ..] && _task.At(next.Node) == node && next.Begun == spent.Begun;

    private bool IsDeaf(Address node, Spent spent) => _part.Deaf.Any(deaf => _task.At(deaf.Node) == node && deaf.Begun == spent.Begun);

    private bool AreApart(Address from, Address to) =>
        _part.Apart.Select(pair => (_task.At(pair.One), _task.At(pair.Other))).Any(pair => pair == (from, to) || pair == (to, from));

    private Spent After(Spent spent, Happening turn) => turn.Input switch
    {
        _ when spent.IsOver => spent,
        Input.Expire when _part.TimeoutsAt is { } begun && begun != spent.Begun => spent with { IsOver = true },
        Input.Expire when _part.Timeouts is { } max => spent with { Timeouts = spent.Timeouts + 1, IsOver = spent.Timeouts == max },
        Input.Deliver { Message: Invoke } when _part.MaxOpen is not null =>
            spent with { Begun = spent.Begun + 1, IsOver = turn.Where != _task.At(_part.Operations[spent.Begun].Node) },
        Input.Deliver deliver when AreApart(deliver.Sender, turn.Where) || IsDeaf(turn.Where, spent) => spent with { IsOver = true },
        Input.Boot when !_part.Crashes.IsEmpty && spent.Begun > 0 => spent with { Restarts = spent.Restarts + 1 },
        _ => spent,
    };

    /// <summary>What a run has used up. Only what the part bounds is counted, so that the rest adds no worlds.</summary>
    private sealed record Spent(int Timeouts, int Begun, int Restarts, bool IsOver);
}
