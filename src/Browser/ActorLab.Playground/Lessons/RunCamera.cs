namespace ActorLab.Playground;

/// <summary>Puts moments of one run on a lesson's reel.</summary>
/// <param name="reel">Gets the shots.</param>
/// <param name="run">What is filmed.</param>
/// <param name="source">Tells the reader what kind of run it is.</param>
/// <param name="gate">Held by all that uses the run, if several threads do.</param>
public sealed class RunCamera(Reel reel, Run run, string source, Lock? gate = null)
{
    private readonly RunFrames _frames = new(run);
    private readonly Lock _gate = gate ?? new();

    /// <summary>Adds the moment that the run shows now.</summary>
    public void Shoot(string? note = null) => Add(ShotWeight.Essential, run.Now, note);

    /// <summary>Adds that moment, with these offers.</summary>
    /// <param name="moves">Those of the offers.</param>
    /// <param name="note">It is shown instead of the last turn.</param>
    public void Pose(HashSet<string> moves, string? note) => Add(ShotWeight.Essential, run.Now, note, moves);

    /// <summary>Adds that moment in case the step ends here.</summary>
    public void Conclude(bool tellsLastTurn) => Add(ShotWeight.Routine, run.Now, tellsLastTurn ? null : "");

    /// <summary>Adds that moment, to be left out if the step has better ones.</summary>
    public void Offer()
    {
        var told = run.Now.Scene.Told.Value;
        var isNotable = told.Any(turn => turn.IsAsked || turn.Answers || turn.Highlight is not null)
            || (told.Any(turn => turn.Why != "") && !run.Now.Scene.Turns.All(IsPlumbing));
        if (told.Count > 0)
        {
            Add(isNotable ? ShotWeight.Notable : ShotWeight.Routine, run.Now, null);
        }
    }

    /// <summary>Whether a turn has messages, and only those that the algorithm's figures leave out.</summary>
    private bool IsPlumbing(Happening turn)
    {
        var messages = turn.Effects.OfType<Effect.Send>().Select(send => send.Message).Append(turn.Received).OfType<object>().ToList();
        return messages.Count > 0 && messages.TrueForAll(run.Subject.Scenario!.Illustration.Hides);
    }

    private void Add(ShotWeight weight, Moment moment, string? note, HashSet<string>? offered = null) =>
        reel.Add(weight, () => new Shot(source, FrameAt(moment, offered), note) { HasLostMessage = moment.Scene.HasLostMessage });

    private Frame FrameAt(Moment moment, HashSet<string>? offered)
    {
        lock (_gate)
        {
            var present = run.Now;
            try
            {
                run.Show(moment);
                var frame = _frames.Now(drawsFigures: true);
                var saved = new SavedRun(run.Setup, [[.. run.Stored(moment)]], 0, null).ToFrame();
                var offers = offered is null ? null : frame.Play!.Offers!.Where(offer => offered.Contains(offer.Move)).ToArray();
                return frame with { Events = [], Play = frame.Play! with { Saved = saved, Offers = offers } };
            }
            finally
            {
                run.Show(present);
            }
        }
    }
}
