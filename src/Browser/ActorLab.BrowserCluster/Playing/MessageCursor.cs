using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The step of the record that the page shows, within a run's moment. Looking at steps runs nothing. At the end of a branch, the nodes
/// run on to the next step and halt there, so that the reader can act on it.
/// </summary>
public sealed class MessageCursor(PlayedRun run)
{
    private const long MaxWaitMicros = 30_000_000, MaxWaitWhileHeldMicros = 2_000_000;
    private const int MaxRecentSteps = 3_000, MaxStepsOfStretch = 3_000, MaxLines = 200;

    private (ClusterMoment Moment, int Place)? _chosen;

    /// <summary>The moment at which <see cref="Next"/> has last stopped waiting, and its caption.</summary>
    private (ClusterMoment Moment, string Caption)? _silence;

    /// <summary>The request that was last followed, with the hop that was asked for and the last moment that it has read.</summary>
    private (RequestTrail Trail, int Hop, ClusterMoment UpTo)? _followed;

    /// <summary>Null while the page shows a stretch of time.</summary>
    public MessageStep? Current => Place is { } place ? run.Now.Messages.Steps[place] : null;

    /// <summary>The handler of that step. A callback of Akka's has none, so it gets the line of what it has sent.</summary>
    public CodeLine? CurrentLine => Current is not { } step ? null
        : step.Source ?? Array.Find(run.Now.Messages.Steps, sent => sent.What == HopEvent.Sent && sent.Hop!.Cause == step.Hop?.Id)?.Source;

    /// <summary>A halt shows its last step. So does a command that has struck a message.</summary>
    private int? Place
    {
        get
        {
            var steps = run.Now.Messages.Steps;
            if (_chosen is var (moment, chosen) && moment == run.Now && chosen < steps.Length)
            {
                return chosen;
            }

            var last = run.Now.IsHalt ? Array.FindLastIndex(steps, StepKinds.IsHalt)
                : run.Now.Time == run.Now.Before?.Time ? Array.FindLastIndex(steps, IsMove) : -1;
            return last < 0 ? null : last;
        }
    }

    public void Clear() => _chosen = null;

    /// <summary>
    /// Goes to the next step of the request that is followed, or of the open actor, or else to the next one of the program.
    /// </summary>
    public void Next(ActorsLook look)
    {
        var ahead = StepsFromHere(forward: true).Where(found => StepKinds.IsHalt(found.Step));
        if (Show(ahead.FirstOrDefault(found => IsWanted(found.Step, look)).Position) || Show(ahead.FirstOrDefault().Position))
        {
            return;
        }

        run.GoTo(int.MaxValue);
        var isHolding = run.Now.Messages.After?.Remote.Exists(remote => remote.IsHeld) == true;
        var wait = isHolding ? MaxWaitWhileHeldMicros : MaxWaitMicros;
        var limit = run.Now.Time + wait;
        while (run.Now is { Ending: null } && run.Now.Time < limit)
        {
            run.Take(TimedMove.Of(run.Now.Time, StepCommand.LineOf(1)));
            if (Array.FindIndex(run.Now.Messages.Steps, StepKinds.IsHalt) is >= 0 and var first)
            {
                Show((run.Now, first));
                return;
            }

            if (run.Now.Progress is { } progress)
            {
                _silence = (run.Now, progress);
                return;
            }
        }

        var advice = isHolding ? " Click a held one to release it or to drop it." : "";
        _silence = run.Now.Ending is null ? (run.Now, $"No message came within {HopWords.Span(wait)}.{advice}") : null;
    }

    public void Previous(ActorsLook look)
    {
        var behind = StepsFromHere(forward: false).Where(found => StepKinds.IsHalt(found.Step));
        if (!Show(behind.FirstOrDefault(found => IsWanted(found.Step, look)).Position))
        {
            Show(behind.FirstOrDefault().Position);
        }
    }

    /// <param name="moment">Its number in the branch.</param>
    /// <param name="place">Among its steps; null for its end.</param>
    public void GoTo(int moment, int? place)
    {
        run.GoTo(moment);
        _chosen = place is { } chosen ? (run.Now, chosen) : null;
    }

    /// <summary>Goes to a step of the request that is followed. A handler is shown when it has run.</summary>
    public void GoToStepOfTrail(ActorsLook look, int place)
    {
        var steps = TrailOf(look)?.Steps ?? [];
        if (steps.ElementAtOrDefault(place) is not { } wanted)
        {
            return;
        }

        var turn = steps.Skip(place).FirstOrDefault(step => step.Hop == wanted.Hop && step.At == wanted.At && step.What != HopEvent.Taken);
        var shown = wanted.What == HopEvent.Taken ? turn ?? wanted : wanted;
        foreach (var moment in run.Branch.Where(known => known.Time >= shown.At && !(known.Before?.Time > shown.At)))
        {
            if (Array.FindIndex(moment.Messages.Steps, step => ReferenceEquals(step, shown)) is >= 0 and var found)
            {
                Show((moment, found));
            }
        }
    }

    /// <summary>Before a command that acts: brings the nodes themselves to the step that is shown.</summary>
    public void Settle()
    {
        if (_chosen is var (moment, place) && moment == run.Now && moment.Time > moment.Before?.Time)
        {
            var halts = moment.Messages.Steps.Take(place + 1).Count(StepKinds.IsHalt);
            if (!moment.IsHalt || halts < StepCommand.StepsIn(TimedMove.Parse(moment.Move).Line))
            {
                run.GoTo(moment.Number - 1);
                if (halts > 0)
                {
                    run.Take(TimedMove.Of(run.Now.Time, StepCommand.LineOf(halts)));
                }
            }
        }

        Clear();
    }

    public ActorsFrame FrameOf(ActorsLook look)
    {
        var now = run.Now;
        var before = now.Before is null ? ActorsState.Empty : now.Before.Messages.After;
        var forgotten = run.Branch.LastOrDefault(moment => moment.Messages.After is null);
        var remark = forgotten is null ? null : $"The page has forgotten the messages up to {forgotten.Name}.";
        if (now.Messages.After is not { } state)
        {
            return new ActorsFrame([], [], []) { Remark = remark };
        }

        var steps = now.Messages.Steps;
        var time = Current?.At ?? now.Time;
        if (Place is { } place && _chosen is not null && before is not null)
        {
            // What a fault does to a message at once belongs to its sending.
            var end = place + 1 + steps.Skip(place + 1).TakeWhile(step => step.What == HopEvent.Held).Count();
            steps = steps[..end];
            state = before.After(steps, time);
        }

        var trail = TrailOf(look);
        var scene = new ActorsScene(state, RecentSteps(steps, time), time) { Current = Current, Trail = trail, TakesMoves = true };
        var frame = scene.ToFrame(look);
        return frame with
        {
            Caption = _silence?.Moment == now ? _silence.Value.Caption : frame.Caption,
            IsStep = frame.IsStep || _silence?.Moment == now,
            Trail = trail is null ? null : run.Branch[^1].Record.FrameOf(trail, look.WithAkka, Current),
            Remark = remark,
        };
    }

    /// <summary>Searches the whole branch, the newest first. Lines of the logs are among the program's own steps.</summary>
    public RecordLine[] Search(string words, WantedSteps which)
    {
        var logged = from moment in run.Branch.Reverse()
                     where which is WantedSteps.Own or WantedSteps.Akka
                     from line in moment.Messages.Printed.Concat(which == WantedSteps.Akka || words != "" ? moment.Lines : []).Reverse()
                     let text = $"{line.Node} logs: {line.Text}"
                     where IMessageHost.HasAll(text, words)
                     select new RecordLine(line.At, text, 0, line.Level is "warn" or "error") { Moment = moment.Number };
        var steps = run.Branch[^1].Record.Find(words, which);
        return [.. steps.Take(MaxLines).Concat(logged.Take(MaxLines)).OrderByDescending(line => line.At).Take(MaxLines)];
    }

    private static bool IsMove(MessageStep step) =>
        step.What is HopEvent.Held or HopEvent.Released or HopEvent.Noted || (step.What == HopEvent.Lost && step.Hop!.Is(HopTraits.Own));

    private bool IsWanted(MessageStep step, ActorsLook look) => TrailOf(look) is { } trail
        ? trail.Steps.Exists(known => ReferenceEquals(known, step))
        : look.Actor == 0 || step.Actor.Id == look.Actor;

    private bool Show((ClusterMoment Moment, int Place)? position)
    {
        if (position is var (moment, place))
        {
            GoTo(moment.Number, place);
        }

        return position is not null;
    }

    private IEnumerable<(MessageStep Step, (ClusterMoment, int)? Position)> StepsFromHere(bool forward)
    {
        var direction = forward ? 1 : -1;
        var (here, number) = (Place ?? run.Now.Messages.Steps.Length, run.Now.Number);
        for (var at = number; at >= 0 && at < run.Branch.Count; at += direction)
        {
            var steps = run.Branch[at].Messages.Steps;
            var first = at == number ? here + direction : forward ? 0 : steps.Length - 1;
            for (var place = first; place >= 0 && place < steps.Length; place += direction)
            {
                yield return (steps[place], (run.Branch[at], place));
            }
        }
    }

    private List<MessageStep> RecentSteps(MessageStep[] last, long time)
    {
        var stretches = new List<MessageStep[]> { last };
        var count = last.Length;
        for (var moment = run.Now.Before;
            moment is not null && time - moment.Time < ActorsScene.RecentMicros && count < MaxRecentSteps;
            moment = moment.Before)
        {
            stretches.Insert(0, moment.Messages.Steps);
            count += moment.Messages.Steps.Length;
        }

        var recent = stretches.SelectMany(steps => steps.Length > MaxStepsOfStretch ? steps[^MaxStepsOfStretch..] : steps);
        return [.. recent.Where(step => step.Hop?.Is(HopTraits.Own) != false)];
    }

    /// <summary>It is followed to the end of the branch, also if an earlier moment is shown.</summary>
    private RequestTrail? TrailOf(ActorsLook look)
    {
        if (_followed is var (trail, hop, upTo) && hop == look.Follows && run.Branch.ElementAtOrDefault(upTo.Number) == upTo)
        {
            for (var number = upTo.Number + 1; number < run.Branch.Count; number++)
            {
                trail.Add(run.Branch[number].Messages.Steps);
            }
        }
        else if (look.Follows != 0 && RequestTrail.Of(look.Follows, run.Branch[^1].Record.Stretches) is { } found)
        {
            trail = found;
        }
        else
        {
            return null;
        }

        _followed = (trail, look.Follows, run.Branch[^1]);
        return trail;
    }
}
