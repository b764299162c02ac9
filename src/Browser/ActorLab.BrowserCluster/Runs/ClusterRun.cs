using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>A run of the cluster in the tab.</summary>
public sealed class ClusterRun : PlayedRun
{
    private readonly bool _recordsMessages;

    /// <exception cref="BadInput">The settings have a mistake.</exception>
    public ClusterRun(ClusterSetup setup, IPageApplication application, Action<string> report, bool recordsMessages = true)
        : base(report)
    {
        _recordsMessages = recordsMessages;
        Setup = setup;
        Application = application;
        Settings = application.SettingsOf(setup.Hocon);
        Open();
    }

    public ClusterSetup Setup { get; }

    public IPageApplication Application { get; }

    /// <summary>Whether the reader sees a busy program's progress, and can stop it. If not, <see cref="BusySpans.Limit"/> does.</summary>
    public bool CanBeStopped { get; init; }

    public override Cached<JsonObject> SetupJson => field ??= Setup.ToJson();

    public override string Summary => Application.SummaryOf(Setup);

    public override SettingFrame[] Parameters => Application.Parameters;

    public NodeSettings Settings { get; }

    /// <summary>As the nodes have left them, which may be at a later moment than the one that is shown.</summary>
    public LeaseStore Leases => Latest.Stores.Leases;

    /// <summary>The nodes at the moment that is shown. To get there, they may have to run again from the start.</summary>
    public LiveCluster Cluster => (LiveCluster)Reach(Now);

    /// <summary>The nodes as the last move has left them, which may be at another moment than the one that is shown.</summary>
    public LiveCluster Latest => (LiveCluster)Nodes;

    /// <summary>Starts other nodes, which the page does not show. The shown ones will have to run again from the start.</summary>
    public LiveCluster StartVariation(int number)
    {
        GiveUpNodes();
        Report($"The program runs again, to see what depends on chance: run {number + 1}.");
        var variation = new RunVariation(number, Setup.Seed);
        var cluster = new LiveCluster(Setup with { Seed = variation.Seed }, Settings, null, Application.Begin, variation);
        cluster.Loop.Busy.Limit += Latest.Loop.Busy.Count; // It may work as long as the shown run has.
        return cluster;
    }

    protected override IPlayedNodes StartNodes() =>
        new LiveCluster(Setup, Settings, _recordsMessages ? Application.IsOfProgram : null, Application.Begin);

    protected override HostCommands CommandsOfHost(ClusterMoment moment)
    {
        Command[] ofMembers =
        [
            OnCluster(AkkaSyntax.Leave, MembershipCommands.Leave), OnCluster(AkkaSyntax.Down, MembershipCommands.Down),
            OnCluster(AkkaSyntax.Join, MembershipCommands.Join), OnCluster(AkkaSyntax.DownUnreachable, MembershipCommands.DownLost),
        ];
        return new HostCommands(ofMembers, LiveCluster.StopsWithin, palettes => Application.AddPalettes(palettes, Setup, Reached))
        {
            CanStarve = true,
            AddNode = OnCluster(AkkaSyntax.Add, MembershipCommands.Add),
            WithLeases = name => LeasePartitions.Find(name, Reached),
        };

        LiveCluster Reached() => (LiveCluster)Reach(moment);

        Command OnCluster(Command syntax, Action<LiveCluster, CommandContext> act) => syntax.Doing(c => act(Reached(), c));
    }

    protected override ClusterMoment PassTime(TimeSpan until, int? steps, MomentMaker see)
    {
        try
        {
            return Interpreter.Reenter(() =>
            {
                CodeGuard.BeginMoment(until);
                Latest.Loop.Busy.Limit = CanBeStopped ? int.MaxValue : BusySpans.MaxUnwatched;
                return see(Latest.Messages.RunUntilHalt(steps, until));
            });
        }
        catch (CodeHalted halted)
        {
            return see(isHalt: false, halted.Message);
        }
        catch (Exception error) when (error is not (TimeoutException or OutOfMemoryException))
        {
            var ending = $"The run was stopped, because {error.GetType().Name} was thrown outside any actor: {error.Message}";
            return see(isHalt: false, SafeText.Shorten(ending, 400));
        }
        catch (TimeoutException busy)
        {
            return see(isHalt: false, $"{busy.Message} An interval in the settings may be too short.");
        }
    }
}
