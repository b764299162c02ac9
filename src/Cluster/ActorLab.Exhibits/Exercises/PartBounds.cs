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
        _spent = new("bounds", new Spent(0, 0, 0, false), part.Settles ? AfterSettling : After);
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

    private Spent AfterSettling(Spent spent, Happening turn)
    {
        var isSettled = spent.UnderWay.IsEmpty;
        spent = turn.Input switch
        {
            Input.Deliver { Message: Invoke } when isSettled => After(spent, turn) with { Timeouts = 0 },
            Input.Expire when isSettled && spent.Timeouts == 0 => spent with { Timeouts = 1 },
            Input.Deliver(var sender, var message) when !isSettled && spent.UnderWay[0] == KeyOf(sender, turn.Where, message) =>
                spent with { UnderWay = spent.UnderWay.Skip(1) },
            Input.Deliver when isSettled && spent.Begun == _part.Operations.Count && !spent.HasEchoed => spent with { HasEchoed = true },
            Input.Boot => spent,
            _ => spent with { IsOver = true },
        };
        var sent = turn.Effects.OfType<Effect.Send>().Where(send => !IsDeaf(send.To, spent));
        return spent with { UnderWay = [.. spent.UnderWay, .. sent.Select(send => KeyOf(turn.Where, send.To, send.Message))] };

        static string KeyOf(Address from, Address to, object message) => $"{from} {to} {Canonical.Text(message)}";
    }

    /// <summary>What a run has used up. Only what the part bounds is counted, so that the rest adds no worlds.</summary>
    private sealed record Spent(int Timeouts, int Begun, int Restarts, bool IsOver)
    {
        /// <summary>For <see cref="Part.Checked.Settles"/>, the messages that are still to arrive, in order.</summary>
        public Seq<string> UnderWay { get; init; }

        public bool HasEchoed { get; init; }
    }
}
