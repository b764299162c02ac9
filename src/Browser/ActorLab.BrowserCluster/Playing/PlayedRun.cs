using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>
/// A run of an Akka.NET program, with its branches. The empty move lets half a second pass, and any other is a <see cref="TimedMove"/>.
/// Akka cannot go back, so to go on from an earlier moment, new nodes take the same steps up to there.
/// </summary>
/// <param name="report">Told how far a long move is.</param>
public abstract class PlayedRun(Action<string> report) : Branches<ClusterMoment>
{
    /// <summary>What frames and links call such a run.</summary>
    public const string Name = "akka";

    public const string TimePasses = "";

    /// <summary>Over all branches. It is 75 minutes, or less of a busy program.</summary>
    private const int MaxKept = 9_000;

    private readonly KeptMessages _messages = new();

    /// <summary>The moment at which the nodes are; null if a move has failed half-way.</summary>
    private ClusterMoment? _reached;
    private int _kept;

    /// <summary>Makes the moment at which the nodes are now.</summary>
    /// <param name="isHalt">See <see cref="ClusterMoment.IsHalt"/>.</param>
    /// <param name="ending">Why the run cannot go on, if the nodes do not know that themselves.</param>
    protected delegate ClusterMoment MomentMaker(bool isHalt, string? ending = null);

    public MessageCursor Cursor => field ??= new(this);

    public abstract Cached<JsonObject> SetupJson { get; }

    public abstract string Summary { get; }

    /// <summary>The numbers that the page lets the reader choose.</summary>
    public virtual SettingFrame[] Parameters => [];

    public ClusterConsole Commands => CommandsAt(Now);

    /// <summary>They may be at a later moment than the one that is shown.</summary>
    protected IPlayedNodes Nodes { get; private set; } = null!;

    protected Action<string> Report => report;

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

    /// <summary>Takes the moves of a branch. Other code may refuse a command, and the later ones still matter.</summary>
    /// <returns>Why the first such command was left out; null if none was.</returns>
    public string? Restore(IEnumerable<string> moves)
    {
        string? trouble = null;
        foreach (var move in moves)
        {
            try
            {
                Restore(move);
            }
            catch (Exception error) when (error is BadInput or CommandFailed && Now.Ending is not null)
            {
                break; // The frame says why the run has ended.
            }
            catch (Exception error) when (error is BadInput or CommandFailed)
            {
                trouble ??= $"A step at {Now.Name} was left out. {error.Message}";
            }
        }

        return trouble;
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
            ReportReached(Now);
        }

        if (line != "")
        {
            Obey(line);
        }
    }

    /// <summary>The next move will need new nodes.</summary>
    public void GiveUpNodes() => _reached = null;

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

    /// <summary>Starts the nodes for the first time. A constructor calls it last.</summary>
    protected void Open()
    {
        Nodes = StartNodes();
        _reached = new ClusterMoment(null, TimePasses, Nodes);
        Begin(_reached);
    }

    /// <summary>Ends any earlier nodes.</summary>
    protected abstract IPlayedNodes StartNodes();

    protected abstract HostCommands CommandsOfHost(ClusterMoment moment);

    /// <summary>Runs the <see cref="Nodes"/> up to a time, or until the program has taken so many steps.</summary>
    protected abstract ClusterMoment PassTime(TimeSpan until, int? steps, MomentMaker see);

    /// <summary>Brings the nodes to a moment, and checks that they have taken the same steps as before.</summary>
    protected IPlayedNodes Reach(ClusterMoment wanted)
    {
        if (_reached == wanted)
        {
            return Nodes;
        }

        var path = wanted.Path();
        if (_reached is null || !path.Contains(_reached))
        {
            Nodes = StartNodes();
            Nodes.See(beforeHalt: null);
            _reached = path[0];
        }

        foreach (var moment in path.Skip(_reached.Number + 1))
        {
            var hasRepeated = Make(moment.Before!, moment.Move).TraceHash == moment.TraceHash;
            _reached = hasRepeated ? moment : null;
            if (!hasRepeated)
            {
                throw new CommandFailed($"The run did not repeat itself at {moment.Name}, so it cannot go on from here: start it again.");
            }

            ReportReached(moment);
        }

        return Nodes;
    }

    private static BadInput TooLong() =>
        new("A page keeps at most 75 minutes of a run, over all branches, and less of a busy program: start it again.");

    private ClusterConsole CommandsAt(ClusterMoment moment) => new(moment, () => Reach(moment), CommandsOfHost(moment));

    private void ReportReached(ClusterMoment moment) =>
        report(moment.Progress ?? $"The cluster is taking the steps of this run: {moment.Name} so far.");

    /// <summary>A command is refused before it changes anything.</summary>
    private ClusterMoment Make(ClusterMoment from, string move)
    {
        var line = move == TimePasses ? null : TimedMove.Parse(move).Line;
        var reply = line is null ? null : CommandsAt(from).Run(line);
        var steps = line is null ? null : StepCommand.StepsIn(line);
        if (line is not null && steps is null)
        {
            return new ClusterMoment(from, move, Nodes) { Reply = reply };
        }

        _reached = null;
        var next = TimeSpan.FromMicroseconds(((from.Time / ClusterMoment.Micros) + 1) * ClusterMoment.Micros);
        return PassTime(next, steps, (isHalt, ending) => new ClusterMoment(from, move, Nodes, isHalt, ending) { Reply = reply });
    }
}
