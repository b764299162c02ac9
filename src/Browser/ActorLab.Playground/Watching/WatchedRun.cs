using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>
/// A run of the simulator that a person watches and disturbs. Each instant at which something comes due is a moment, reached by the
/// empty move. A command is a <see cref="TimedMove"/>.
/// </summary>
public sealed class WatchedRun : Run
{
    public const string TimePasses = "";

    /// <summary>
    /// The line of a move that skips to <see cref="Scene.NextChange"/>. It is a move of its own because links count moments, and a link
    /// without it has a moment for each time that a round's timer looks again.
    /// </summary>
    public const string RoundWaits = "(waits)";

    /// <summary>Disks and retries come due without a word, and retries may do so for ever.</summary>
    private const int MaxSilentMoments = 200;

    private readonly SimulatorSetup _simulator;
    private readonly SimulatedCommands _commands;

    /// <summary>The simulator cannot go back. It is made anew when a run goes on from another scene than its last.</summary>
    private LiveSimulation? _live;

    private WatchedRun(Setup setup, Subject subject, SimulatorSetup simulator)
        : base(setup, subject)
    {
        _simulator = simulator;
        _commands = simulator.Form is { } form ? new SimulatedCommands(form, subject.Nodes) : SimulatedCommands.ForWatching(subject);
        _live = new LiveSimulation(subject, simulator, _commands);
        Begin(_live.Look(null, [], null));
    }

    protected override PaletteSet OwnPalettes => _commands.Palettes;

    /// <summary>That of the moment that was reached last.</summary>
    public string TraceHash => $"{_live?.Result().TraceHash:x32}";

    /// <exception cref="BadInput">The setup makes no sense.</exception>
    public static WatchedRun Of(AlgorithmSet algorithms, Setup setup)
    {
        var simulator = SimulatorSetup.Of(algorithms, setup);
        return new WatchedRun(setup, new Subject(algorithms, setup.Name, simulator.Scenario, simulator.Form), simulator);
    }

    /// <summary>The line of a move; null if it only lets time pass.</summary>
    public static string? CommandOf(string move) =>
        move != TimePasses && TimedMove.Parse(move).Line is not ("" or RoundWaits) and var line ? line : null;

    public override Reply? Read(string line) => base.Read(line) ?? (_commands.OnlyReads(line) ? LiveAt(Now).Read(line) : null);

    public override void Obey(string line, long time)
    {
        var scene = Now.Scene;
        Take(TimedMove.Of(Math.Clamp(time, scene.Time, (scene.NextDue ?? scene.Time + 1) - 1), line.Trim()));
    }

    public override void Step()
    {
        for (var silent = 0; silent < MaxSilentMoments; silent++)
        {
            if (!TryNext() || Now.Scene.Told.Value.Count > 0)
            {
                return;
            }
        }
    }

    /// <summary>Goes to the next moment of this branch, or lets time pass at its end.</summary>
    /// <returns>False if nothing more happens.</returns>
    public bool TryNext()
    {
        if (Now != Branch[^1])
        {
            GoTo(Now.Number + 1);
            return true;
        }

        if (Now.Scene is { NextChange: null } or { Ending: not null })
        {
            return false;
        }

        Take(Now.Scene.NextChange == Now.Scene.NextDue ? TimePasses : TimedMove.Of(Now.Scene.Time, RoundWaits));
        return true;
    }

    /// <summary>Lets time pass until the deadline, or until a condition holds, which is asked once after each moment.</summary>
    public void PassUntil(Func<bool> isDone, TimeSpan deadline)
    {
        var end = deadline.Ticks / TimeSpan.TicksPerMicrosecond;
        while (Now.Scene.Ending is null && Now.Scene.Time < end)
        {
            Take(Now.Scene.NextDue <= end ? TimePasses : TimedMove.Of(end, ""));
            if (isDone())
            {
                return;
            }
        }
    }

    /// <summary>Only the commands and the time of the end: a link still opens when the simulator takes other steps in between.</summary>
    public override IEnumerable<string> Stored(Moment moment) => TimedMove.UpTo(moment, moment.Scene.Time);

    public override void Restore(string move)
    {
        var (time, line) = TimedMove.Parse(move);
        while (Now.Scene is { Ending: null, NextDue: { } due } && due <= time)
        {
            Take(TimePasses);
        }

        if (line != "")
        {
            Take(TimedMove.Of(Math.Max(time, Now.Scene.Time), line));
        }
    }

    public override Picture Draw()
    {
        var turns = new List<TurnSeen>();
        var options = _simulator.Options with { Record = true, RecordStates = false, Watch = turns.Add };
        var again = Replay(_simulator with { Options = options }, Now);
        var recorded =
            new RecordedRun(_simulator.Scenario, options.Properties ?? [], again.Result(), turns, null) { Undone = [.. again.Undone] };
        return SimulationPicture.Of(recorded, null, Setup.Name) with { Explanation = Now.Scene.Violation };
    }

    protected override Scene SceneAfter(Moment from, string move)
    {
        var live = LiveAt(from);
        var (time, line) = move == TimePasses
            ? (from.Scene.NextDue ?? throw new BadInput("Nothing more will happen by itself."), "")
            : TimedMove.Parse(move);
        _live = null; // a command that is refused may have done a part of its work
        var lines = RanLines.During(() => live.Do(time, line));
        _live = live;
        return live.Look(from.Scene, lines, CommandOf(move));
    }

    private LiveSimulation LiveAt(Moment moment)
    {
        if (_live is null || !ReferenceEquals(_live.Shown, moment.Scene))
        {
            _live = Replay(_simulator, moment);
        }

        return _live;
    }

    private LiveSimulation Replay(SimulatorSetup simulator, Moment to)
    {
        var live = new LiveSimulation(Subject, simulator, _commands);
        foreach (var move in Stored(to))
        {
            var (time, line) = TimedMove.Parse(move);
            live.Do(time, line);
        }

        live.MarkShown(to.Scene);
        return live;
    }
}
