using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>
/// A run of the cluster, with its branches. The empty move lets half a second pass, and any other is a <see cref="TimedMove"/>.
/// Akka cannot go back, so to go on from an earlier moment, new nodes take the same steps up to there.
/// </summary>
public sealed class ClusterRun : Branches<ClusterMoment>
{
    public const string TimePasses = "";

    /// <summary>Over all branches. It is 75 minutes.</summary>
    private const int MaxKept = 9_000;

    private readonly Action<string> _report;
    private readonly bool _recordsMessages;
    private readonly KeptMessages _messages = new();
    private LiveCluster _cluster;

    /// <summary>The moment at which the nodes are; null if a move has failed half-way.</summary>
    private ClusterMoment? _reached;
    private int _kept;

    /// <exception cref="BadInput">The settings have a mistake.</exception>
    public ClusterRun(ClusterSetup setup, IPageApplication application, Action<string> report, bool recordsMessages = true)
    {
        _recordsMessages = recordsMessages;
        Cursor = new MessageCursor(this);
        Setup = setup;
        Application = application;
        Settings = application.SettingsOf(setup.Hocon);
        _report = report;
        _cluster = StartNodes();
        _reached = new ClusterMoment(null, TimePasses, _cluster);
        Begin(_reached);
    }

    public ClusterSetup Setup { get; }

    public IPageApplication Application { get; }

    public MessageCursor Cursor { get; }

    public Cached<JsonObject> SetupJson => field ??= Setup.ToJson();

    public NodeSettings Settings { get; }

    /// <summary>As the nodes have left them, which may be at a later moment than the one that is shown.</summary>
    public LeaseStore Leases => _cluster.Stores.Leases;

    public ClusterConsole Commands => CommandsAt(Now);

    /// <summary>The nodes at the moment that is shown. To get there, they may have to run again from the start.</summary>
    public LiveCluster Cluster => Reach(Now);

    public void Next()
    {
        if (Now != Branch[^1])
        {
            GoTo(Now.Number + 1);
        }
        else if (Now.Ending is null)
        {
            Take(TimePasses);
        }
    }

    /// <summary>Shows the last moment that is not after this time. If the branch ends earlier, it goes on to there.</summary>
    public void GoToTime(long time)
    {
        GoTo(Branch.Count(moment => moment.Time <= time) - 1);
        if (Now == Branch[^1])
        {
            Restore(TimedMove.Of(time, ""));
        }
    }

    /// <summary>Starts other nodes, which the page does not show. The shown ones will have to run again from the start.</summary>
    public LiveCluster StartVariation(int number)
    {
        _reached = null;
        _report($"The program runs again, to see what depends on chance: run {number + 1}.");
        var variation = new RunVariation(number, Setup.Seed);
        return new LiveCluster(Setup with { Seed = variation.Seed }, Settings, null, Application.Begin, variation);
    }

    /// <summary>A command that only reads makes no move.</summary>
    public Reply Obey(string line)
    {
        var commands = Commands;
        if (Playground.Commands.HelpFor(line, commands.Palettes) is { } help)
        {
            return help;
        }

        if (commands.OnlyReads(line))
        {
            return commands.Run(line);
        }

        Cursor.Settle();
        Take(TimedMove.Of(Now.Time, line.Trim()));
        return Now.Reply!;
    }

    /// <summary>Takes a move of a link, at the first moment that is not before its time.</summary>
    public void Restore(string move)
    {
        var (time, line) = TimedMove.Parse(move);
        if (time > MaxKept * ClusterMoment.Micros)
        {
            throw TooLong();
        }

        while (Now.Time < time && Now.Ending is null)
        {
            Take(TimePasses);
            Report(Now);
        }

        if (line != "")
        {
            Obey(line);
        }
    }

    protected override ClusterMoment After(ClusterMoment from, string move)
    {
        if (from.Ending is { } ending)
        {
            throw new BadInput(ending);
        }

        if (_kept == MaxKept)
        {
            throw TooLong();
        }

        Reach(from);
        _reached = Make(from, move);
        _kept++;
        _messages.Add(_reached.Messages);
        return _reached;
    }

    private static BadInput TooLong() => new("A page keeps at most 75 minutes of a run, over all branches: start it again.");

    private LiveCluster StartNodes() =>
        new(Setup, Settings, _recordsMessages ? Application.IsOfProgram : null, Application.Begin);

    private ClusterConsole CommandsAt(ClusterMoment moment) =>
        new(moment, () => Reach(moment), palettes => Application.AddPalettes(palettes, Setup, () => Reach(moment)));

    private void Report(ClusterMoment moment) => _report($"The cluster is taking the steps of this run: {moment.Name} so far.");

    /// <summary>Brings the nodes to a moment, and checks that they have taken the same steps as before.</summary>
    private LiveCluster Reach(ClusterMoment wanted)
    {
        if (_reached == wanted)
        {
            return _cluster;
        }

        var path = wanted.Path();
        if (_reached is null || !path.Contains(_reached))
        {
            _cluster = StartNodes();
            _cluster.Look();
            _cluster.Messages.Cut();
            _reached = path[0];
        }

        foreach (var moment in path.Skip(_reached.Number + 1))
        {
            var hasRepeated = Make(moment.Before!, moment.Move).TraceHash == moment.TraceHash;
            _reached = hasRepeated ? moment : null;
            if (!hasRepeated)
            {
                throw new CommandFailed($"The run did not repeat itself at {moment.Name}, so it cannot go on from here: reload the page.");
            }

            Report(moment);
        }

        return _cluster;
    }

    /// <summary>A command is refused before it changes anything.</summary>
    private ClusterMoment Make(ClusterMoment from, string move)
    {
        var line = move == TimePasses ? null : TimedMove.Parse(move).Line;
        var reply = line is null ? null : CommandsAt(from).Run(line);
        var steps = line is null ? null : StepCommand.StepsIn(line);
        if (line is not null && steps is null)
        {
            return new ClusterMoment(from, move, _cluster) { Reply = reply };
        }

        _reached = null;
        try
        {
            var next = TimeSpan.FromMicroseconds(((from.Time / ClusterMoment.Micros) + 1) * ClusterMoment.Micros);
            return Interpreter.Reenter(() =>
            {
                CodeGuard.BeginMoment(next);
                var isHalt = _cluster.Messages.RunUntilHalt(steps, next);
                return new ClusterMoment(from, move, _cluster, isHalt) { Reply = reply };
            });
        }
        catch (CodeHalted halted)
        {
            return new ClusterMoment(from, move, _cluster) { Reply = reply, Ending = halted.Message };
        }
        catch (Exception error) when (error is not (TimeoutException or OutOfMemoryException))
        {
            var ending = $"The run was stopped, because {error.GetType().Name} was thrown outside any actor: {error.Message}";
            return new ClusterMoment(from, move, _cluster) { Reply = reply, Ending = SafeText.Shorten(ending, 400) };
        }
        catch (TimeoutException busy)
        {
            var ending = $"{busy.Message} An interval in the settings may be too short.";
            return new ClusterMoment(from, move, _cluster) { Reply = reply, Ending = ending };
        }
    }
}
