using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The processes of an application in one lab: how each starts, and what its agent is told.</summary>
public sealed class AppNodes(Application application) : INodePrograms
{
    private readonly ConcurrentDictionary<string, string> _replaced = [];
    private DataFolder _folder = null!;
    private Supervisor _supervisor = null!;
    private AppConfinement? _confinement;
    private string? _postgres;

    /// <summary>Told at once of each address outside the lab, as a sentence.</summary>
    public Action<string>? WentOutside { get; set; }

    /// <summary>The lab's own PostgreSQL; null if the run has none.</summary>
    public ProcessDatabase? Database { get; init; }

    /// <summary>With the nodes that were added.</summary>
    public Application Application { get; private set; } = application;

    /// <summary>Whether its journal may have the events of an earlier lab.</summary>
    public bool MayHaveOldData { get; private set; }

    /// <summary>It wins over the other settings, from each node's next start on.</summary>
    public ClusterTuning Tuning { get; set; } = ClusterTuning.None;

    public ProcessOutput Output { get; private set; } = null!;

    public AgentReports Reports => Output.Reports;

    public string LabId => _folder.Run.LabId;

    public bool KeepsSeeds => Application.Request.KeepsSeeds;

    public void Join(DataFolder folder, Supervisor supervisor, string? postgres)
    {
        (_folder, _supervisor, _postgres) = (folder, supervisor, postgres);
        Application = Application.WithMoreNodes(folder.Run.AddedNodes);
        MayHaveOldData = Application.Request.KeepsJournal || folder.Run.Nodes.Count > 0;
        Output = new ProcessOutput(folder, supervisor, Application.Nodes.Count);
        Reports.WentOutside += sentence => WentOutside?.Invoke(sentence);
        _confinement = new(refusal => Reports.Hear("", refusal));
        supervisor.StopLimit = Application.StopLimit;
        supervisor.Ended += (node, _) => Reports.Judges.Ended(node, TraceRing.Now);
    }

    /// <summary>Adds a node that runs what the last one was described to run.</summary>
    public void Grow() => Application = Application.WithMoreNodes(1);

    /// <summary>The node runs this program from its next start on, with the same arguments and roles.</summary>
    /// <inheritdoc cref="RuntimeSettings.Of" path="/exception"/>
    public void Replace(string node, string library)
    {
        RuntimeSettings.Of(library);
        _replaced[node] = library;
    }

    public ProgramManifest ProgramOf(string node)
    {
        var program = Application.ProgramOf(node);
        return program with { Path = _replaced.GetValueOrDefault(node, program.Path) };
    }

    /// <summary>The built-in application has its own folder. Lessons erase its journal, and a user's may have data here too.</summary>
    public string DataPath => Path.Combine(_folder.Root, LabFiles.Application, Application.IsBuiltIn ? "built-in" : "");

    public ProcessStartInfo Prepare(NodeConfig config, FaultPlan plan)
    {
        var (node, program, data) = (config.Name, ProgramOf(config.Name), DataPath);
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(data, node)).FullName, "agent.json");
        var postgres = Database?.AddressFor(node);
        var agent = new AgentConfig
        {
            Node = node,
            Incarnation = _supervisor[node].Starts + 1,
            Ports = config.Peers.ToDictionary(peer => peer.Name, peer => peer.RemotingPort),
            ControlPort = config.ControlPort,
            HttpPort = config.ClientPort,

            // Only the first seed may found a cluster, and only the lab knows when no node can be in one.
            Seeds = Tuning.Seeds
                ?? (KeepsSeeds ? null : config.MayFoundCluster == true ? [node] : [.. _supervisor.Names.Where(name => name != node)]),
            Roles = program.Roles,
            Size = Application.Nodes.Count,
            HasClaims = program.HasClients && Application.Demands.Claims.Length > 0,
            Settings = Settings(),
            Folder = data,
            Schema = _postgres is null ? null : PostgresStore.SchemaOf(config.LabId, ""),
            KeepsJournal = Application.Request.KeepsJournal,
            RecordsMessages = Application.Request.RecordsMessages,
            Allowed =
            [
                .. Application.Allowed, .. config.Peers.Select(peer => $"localhost:{peer.ClientPort}"),
                .. new[] { _postgres, postgres }.OfType<string>().SelectMany(ConnectionStrings.PlacesOf),
            ],
            IsConfined = ConfinedStart.IsPossible,
            SameProgram = Application.NodesLike(node),
            TokenFile = config.TokenFile,
            ParentPid = config.ParentPid,
            Drivers = Drivers(),
            Description = Application.Description,
            Faults = AgentPlan.For(node, _supervisor.Names, plan),
        };
        File.WriteAllText(file, AgentJson.Write(agent));
        File.Delete(agent.NotesFile());
        var variables = Application.VariablesOf(node, program).Select(one => KeyValuePair.Create(one.Key, Addressed(one.Value)));
        var start = AppBuild.WithAgent(
            program.Path, Path.Combine(data, node), [.. program.Arguments.Select(Addressed), .. Application.Request.Arguments],
            [new("ASPNETCORE_URLS", $"http://127.0.0.1:{config.ClientPort}"), .. variables]);
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", "0"); // a killed process would leave the debugger's files behind
        start.Environment[AgentConfig.Variable] = file;
        start.Environment[AgentConfig.PostgresVariable] = _postgres;
        start.Environment[PostgresAddress.Variable] = postgres;
        _confinement!.Apply(start, data, agent.Allowed, agent);
        if (!agent.IsConfined && !Application.IsBuiltIn)
        {
            Reports.Hear(node, new(TraceRing.Now, AgentEventKind.Warning, AgentEvent.Outside, $"On this system, {AppConfinement.Limits}."));
        }

        Database?.Bridge.Faults.NoteStarting(node);
        Output.Starts(node);
        return start;

        string Addressed(string text) => text.Replace(PostgresAddress.Placeholder, postgres, StringComparison.Ordinal);
    }

    public object FaultsFor(string node, FaultPlan plan)
    {
        Reports.Judges.IsDisturbed |= plan != FaultPlan.None with { Version = plan.Version };
        return AgentPlan.For(node, _supervisor.Names, plan);
    }

    public string? Hear(string node, string line) => Output.Hear(node, line);

    /// <summary><see cref="AgentReports.Denied"/>, with those that were still in doubt.</summary>
    public IReadOnlyList<AgentEvent> Refusals()
    {
        _confinement?.Settle();
        return Output?.Reports.Denied ?? [];
    }

    public string WhyNotStarted(NodeInfo node)
    {
        var name = $"{Path.GetFileNameWithoutExtension(ProgramOf(node.Name).Path)} does not start as {node.Name}";
        var last = NodeProcess.ReasonIn([.. _supervisor.LastLines(node.Name).Where(line => !LastWords.IsOfStack(line))]).TrimEnd('.');
        var advice = new StartAdvice(Application, node.Name, Output.LastWordsOf(node.Name));
        var trouble = Output.TroubleOf(node.Name);
        if (trouble is not null && Output.IsRefused(node.Name))
        {
            return $"{name}: {char.ToLowerInvariant(trouble[0])}{trouble[1..]}";
        }

        var how = trouble is not null ? $"{char.ToLowerInvariant(trouble[0])}{trouble[1..].TrimEnd('.')}"
            : $"it exited with code {node.ExitCode}{(last.Length > 0 ? $" after printing \"{last[2..]}\"" : "")}";
        var refusals = Refusals();
        return RefusalCauses.FirstOf(refusals) is not null
            ? RefusalCauses.WithCause($"{name}: {how}{advice.Line}.{advice.Remedy}", refusals)
            : $"{name}: {how}{advice.Line}.{advice.Remedy ?? StartAdvice.General}";
    }

    public void Dispose()
    {
        _confinement?.Dispose();
        Output?.Dispose();
    }

    private Dictionary<string, string> Settings()
    {
        var settings = new Dictionary<string, string>(Application.Request.Settings);
        foreach (var setting in Tuning.Settings)
        {
            settings[setting.Path] = setting.Value;
        }

        return settings;
    }

    /// <summary>An application that is written for another database lacks those of the lab.</summary>
    private static string[] Drivers() =>
    [
        .. ProgramAssemblies.OfLab.Values.Where(path => ProgramAssemblies.Lent.Any(Path.GetFileName(path).StartsWith)),
        .. ProgramAssemblies.Listed(ProgramAssemblies.NativeFolders),
    ];
}
