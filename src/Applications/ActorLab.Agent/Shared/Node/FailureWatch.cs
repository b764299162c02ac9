using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Finds the evidence of <see cref="AgentJudges"/> in what an actor system publishes. Safe for any thread.</summary>
internal sealed partial class FailureWatch(ExtendedActorSystem system)
{
    /// <summary>So many failures in a row are a loop, however fast they come. It is well above a burst of bad messages.</summary>
    public const int MaxFailures = 5_000;

    private const int SlowLoopFailures = 5;
    private const long SlowLoopMillis = 20_000;
    private const long ShortLifeMillis = 1_000;

    /// <summary>An actor that restarts in place, and lasts longer than this, may well be serving between bad messages.</summary>
    private const long ShortRestartMillis = 50;

    private const int MaxStreaks = 10_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Streak> _streaks = [];
    private readonly HashSet<string> _told = [];

    public void Hear(ActorStarted started)
    {
        lock (_gate)
        {
            if (_streaks.Count > 0 && _streaks.TryGetValue(started.Subject.Path.ToStringWithoutAddress(), out var streak))
            {
                streak.StartedAt = Environment.TickCount64;
            }
        }
    }

    public void Hear(LogEvent line)
    {
        if (line is not (Error or Warning))
        {
            return;
        }

        var isOfSupervisor = line.LogClass?.IsSubclassOf(typeof(SupervisorStrategy)) == true;
        if (isOfSupervisor && line is Error { Cause: { } thrown } && ActorPath.TryParse(line.LogSource, out var path))
        {
            Failed(path, thrown);
        }

        var text = NodeHistory.TextOf(line);
        var isOfWire = line.LogClass?.Namespace == "Akka.Remote";
        if ((isOfWire || OfStore().IsMatch(text)) && (Exceptions.IsOfSerializer(line.Cause) || OfWire().IsMatch(text)))
        {
            var what = text.Split([". Transient", "\n"], StringSplitOptions.None)[0].TrimEnd('.');
            var sentence = line.Cause is null ? text.Split('\n')[0] : $"{what}. {Exceptions.Describe(line.Cause)}.";
            Tell(AgentEventKind.Finding, AgentJudges.Serialization, sentence);
        }
    }

    private void Failed(ActorPath path, Exception thrown)
    {
        var name = path.ToStringWithoutAddress();
        var type = (system.Provider.RootGuardian.GetChild(path.Elements) as ActorRefWithCell)?.Underlying.Props.Type;
        if (Exceptions.IsOfAkka(type) && !Exceptions.IsGivingUp(thrown) && Exceptions.IsThrownByAkka(thrown))
        {
            Tell(AgentEventKind.Finding, AgentJudges.AkkasActors, $"The {type!.Name} at {name} threw {Exceptions.Describe(thrown)}.");
        }

        var (failures, millis) = Count(name, wasStarting: thrown is ActorInitializationException);
        var loop = $"{name} failed {failures:N0} times in a row in {millis / 1_000} s, each soon after its start: "
            + $"{Exceptions.Describe(thrown)}.";
        if (failures >= MaxFailures)
        {
            Tell(AgentEventKind.Finding, AgentJudges.RestartLoops, loop);
        }
        else if (failures >= SlowLoopFailures && millis >= SlowLoopMillis && !Exceptions.IsGivingUp(thrown))
        {
            Tell(AgentEventKind.SlowLoop, "", loop);
        }
    }

    private (int Failures, long Millis) Count(string actor, bool wasStarting)
    {
        var now = Environment.TickCount64;
        lock (_gate)
        {
            if (_streaks.Count > MaxStreaks)
            {
                _streaks.Clear();
            }

            if (!_streaks.TryGetValue(actor, out var streak) || !streak.GoesOn(now, wasStarting))
            {
                streak = _streaks[actor] = new Streak(now);
            }

            streak.StartedAt = null;
            streak.FailedAt = now;
            return (++streak.Failures, now - streak.Since);
        }
    }

    /// <summary>Only the first of each kind matters.</summary>
    private void Tell(AgentEventKind kind, string judge, string sentence)
    {
        lock (_gate)
        {
            if (_told.Add(judge))
            {
                AgentEvent.Tell(kind, judge, sentence);
            }
        }
    }

    [GeneratedRegex("^(Des|S)erialization failed|^Serializer (threw|not defined)")]
    private static partial Regex OfWire();

    [GeneratedRegex("^(Rejected|Failed) to (persist|SaveSnapshot)|^Persistence failure")]
    private static partial Regex OfStore();

    private sealed class Streak(long since)
    {
        public long Since => since;

        public long FailedAt { get; set; }

        /// <summary>Null unless it has started anew since its last failure.</summary>
        public long? StartedAt { get; set; }

        public int Failures { get; set; }

        /// <summary>Akka reports no start that fails, and no restart as a start.</summary>
        public bool GoesOn(long now, bool wasStarting) =>
            StartedAt is { } start ? now - start <= ShortLifeMillis : wasStarting || now - FailedAt <= ShortRestartMillis;
    }
}
