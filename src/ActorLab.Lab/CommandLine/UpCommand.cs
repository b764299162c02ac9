using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab up</c>.</summary>
internal static class UpCommand
{
    private static readonly Option<int> Nodes = Switches.Number("--nodes", "How many nodes", 5, 1, 9);
    private static readonly Option<string> Store = new("--store")
    {
        Description = "Where the nodes keep their data: sqlite, postgres=CONNECTION (both synced on every commit) or memory. "
            + $"postgres alone reads the connection string from {PostgresStore.Variable}, which keeps a password off the command line",
        HelpName = "STORE",
        DefaultValueFactory = _ => "sqlite",
    };

    private static readonly Option<string> Data = Switches.Text("--data", "The lab's data folder", "DIR", UpOptions.DefaultData);
    private static readonly Option<int> Port = Switches.Number(
        "--port", "The console's port on loopback; 0 takes a free one", UpOptions.DefaultPort, 0, 65535);

    private static readonly Option<string> TokenFile = Switches.Text(
        "--token-file", "A file that only you can read, with the token to use instead of a fresh one", "FILE", "");

    private static readonly Option<int?> Etcd = Switches.NumberIfGiven(
        "--etcd", "Serve clients of etcd, such as etcdctl, from this port on, a port for each node; 0 takes free ones", 0, 65_535 - 8);

    private static readonly Option<bool> Detach = Switches.Flag("--detach", "Run in the background; return once there is a leader");
    private static readonly Option<bool> Fresh = Switches.Flag("--fresh", "First delete what an earlier lab left in the data folder");
    private static readonly Option<bool> Restart = Switches.Flag("--restart", "Restart a node that exits unexpectedly");
    private static readonly Option<string> Without = Switches.Text(
        "--without", "Nodes to leave stopped, separated by commas; node start starts them", "NODES", "");

    private static readonly Option<bool> Record = Switches.Flag(
        "--record", "Record every step of the algorithms in SCENARIO.recording.jsonl in each node's folder, for lab replay");

    private static readonly Option<bool> Tls = Switches.Flag(
        "--tls", "Use TLS between nodes, and reject peers without the lab's certificate");

    private static readonly Option<IReadOnlyDictionary<string, string>> Settings = Switches.Pairs(
        "--settings", "HOCON settings for every node, such as akka.loglevel=DEBUG");

    private static readonly Option<string> Hocon = Switches.Text("--hocon", "A HOCON file that overrides the lab's own, for every node", "FILE", "");
    private static readonly Option<bool> Background = new("--background") { Hidden = true };

    public static Command Build(AlgorithmSet algorithms)
    {
        var names = string.Join(", ", algorithms.All.SelectMany(one => one.OnCluster).Select(form => Aliases.FullName(form.Name)));
        var run = Switches.Text(
            "--run",
            $"Scenarios to start, separated by commas, or none: {names}, or one from lab check --list "
            + $"(as {AlgorithmSet.AsChecked}NAME if the name is taken). {BuiltInApp.Name} alone starts a bank on Akka.Cluster, on 3 nodes",
            "NAMES", "raft");
        var command = new Command(
            "up",
            "Start the nodes as processes on loopback, supervise them, and open the console.\n"
            + "In a terminal a pbm prompt opens, and its exit ends the lab. Piped commands take the prompt's place. "
            + "With neither, the lab runs until SIGTERM or Ctrl-C.");
        command.AddAll(
        [
            Nodes, run, Store, Data, Port, TokenFile, Etcd, Detach, Fresh, Restart, Without, Record, Tls,
            Settings, Hocon, .. AppSwitches.All, AppSwitches.Messages, .. ProgramSwitches.OfNodes, .. MachineSwitches.All, Background,
        ]);

        Option[] ofRoles = [run, Etcd, Record, Tls, Hocon, .. MachineSwitches.All];
        Option[] notOfPrograms = [.. ofRoles, Store, Settings, .. AppSwitches.All, AppSwitches.Messages];
        command.SetAction(parsed =>
            ProgramSwitches.Read(parsed, [.. NodeId.Range(parsed.GetRequiredValue(Nodes))], notOfPrograms)
                is { } program ? UserUp.Run(Read(parsed, UpOptions.Nothing, parsed.GetRequiredValue(Nodes)), program)
            : RunsBuiltIn(parsed, run) ? Up(parsed, BuiltInRequest(parsed, ofRoles.Except([run, Hocon])))
            : AppSwitches.Read(parsed, parsed.GetRequiredValue(Settings), ofRoles) is { } app ? Up(parsed, app)
            : Up(Read(parsed, parsed.GetRequiredValue(run), parsed.GetRequiredValue(Nodes))));
        return command;
    }

    /// <exception cref="BadInput">It is named together with scenarios.</exception>
    private static bool RunsBuiltIn(ParseResult parsed, Option<string> run)
    {
        var names = parsed.GetRequiredValue(run).Split(',');
        if (!names.Contains(BuiltInApp.Name) || parsed.IsGiven(AppSwitches.App)
            || AlgorithmIndex.Catalogue.FindOrNull(BuiltInApp.Name) is not null)
        {
            return false;
        }

        if (names.Length > 1)
        {
            throw new BadInput($"{BuiltInApp.Name} is an application with nodes of its own: give it as the only name after --run.");
        }

        return true;
    }

    /// <summary>The built-in application takes HOCON files as its arguments.</summary>
    private static AppRequest BuiltInRequest(ParseResult parsed, IEnumerable<Option> ofRoles)
    {
        var request = AppSwitches.Read([BuiltInApp.Description], parsed, parsed.GetRequiredValue(Settings), ofRoles);
        if (FileOf(parsed, Hocon) is not { } file)
        {
            return request;
        }

        HoconFileCheck.Run(file).ForEach(warning => System.Console.Error.WriteLine($"Warning: {warning}"));
        return request with { Arguments = [.. request.Arguments, file] };
    }

    private static Task<int> Up(UpOptions options) => options.Detach ? Detached.Start(options) : Launcher.Run(options);

    /// <summary>The process that runs the lab builds the application, so with <c>--detach</c> only the switches are passed on.</summary>
    private static async Task<int> Up(ParseResult parsed, AppRequest request)
    {
        var nodes = parsed.IsGiven(Nodes) ? parsed.GetRequiredValue(Nodes) : (int?)null;
        var options = Read(parsed, UpOptions.Nothing, Application.MaxNodes, isApplication: true) with
        {
            Settings = new Dictionary<string, string>(),
            Hocon = null,
        };
        if (options.Shape.Store == "memory")
        {
            throw new BadInput("An application's journal goes to --store sqlite or postgres: its nodes cannot share a store in memory.");
        }

        if (options.Detach)
        {
            string[] count = nodes is null ? [] : [$"--nodes={nodes}"];
            return await Up(options with { AppWords = [.. request.Words(), .. count] }).ConfigureAwait(false);
        }

        var application = await UserUp.Built((say, stopped) => Application.OnProcesses(request, nodes, say, stopped))
            .ConfigureAwait(false);
        return await Up(options with
        {
            Shape = options.Shape with { Nodes = application.Nodes.Count },
            Without = NodesOf(parsed.GetRequiredValue(Without), application.Nodes.Count),
            MayGrowTo = application.WhyCannotGrow() is null ? Application.MaxNodes : 0,
            Programs = new AppNodes(application),
        }).ConfigureAwait(false);
    }

    private static UpOptions Read(ParseResult parsed, string run, int nodes, bool isApplication = false)
    {
        var hocon = parsed.GetRequiredValue(Hocon);
        if (hocon.Length > 0 && !File.Exists(hocon))
        {
            throw new BadInput($"There is no file {Path.GetFullPath(hocon)}, which --hocon names.");
        }

        // Any JSON is valid HOCON, so nothing later would refuse it.
        if (FileKind.Mismatch(hocon, Hocon.Name) is { } mismatch)
        {
            throw new BadInput(mismatch);
        }

        var (store, postgres) = StoreSwitch.Read(parsed.GetRequiredValue(Store));
        if (parsed.GetRequiredValue(Restart) && store == "memory")
        {
            throw new BadInput("--restart needs --store sqlite: a node with an in-memory store would come back having forgotten its promises.");
        }

        var (hoconFile, tokenFile) = (FileOf(parsed, Hocon), FileOf(parsed, TokenFile));
        RequireKnown(parsed.GetRequiredValue(Settings), isApplication ? "" : hocon);
        RequireApart(parsed.GetRequiredValue(Port), parsed.GetValue(Etcd), nodes);
        var machines = MachineSwitches.Read(parsed, parsed.GetRequiredValue(Data));
        return new UpOptions
        {
            Run = Names(run, checksThem: !parsed.GetRequiredValue(Detach)),
            Shape = new LabShape(nodes, store),
            Postgres = postgres,
            Data = Path.GetFullPath(parsed.GetRequiredValue(Data)),
            Port = parsed.GetRequiredValue(Port),
            TokenFile = tokenFile,
            Etcd = parsed.GetValue(Etcd),
            Detach = parsed.GetRequiredValue(Detach),
            Background = parsed.GetRequiredValue(Background),
            Fresh = parsed.GetRequiredValue(Fresh),
            Restart = parsed.GetRequiredValue(Restart),
            Without = NodesOf(parsed.GetRequiredValue(Without), nodes),
            Settings = SettingsOf(parsed, machines),
            Machines = machines,
            Hocon = hoconFile,
        };
    }

    /// <exception cref="BadInput">It is a pipe: the nodes read the file too, when they start, and a pipe is empty by then.</exception>
    private static string? FileOf(ParseResult parsed, Option<string> option)
    {
        if (parsed.GetRequiredValue(option) is not { Length: > 0 } name)
        {
            return null;
        }

        var path = Path.GetFullPath(name);
        try
        {
            using var file = File.OpenRead(path);
            return file.CanSeek
                ? path
                : throw new BadInput($"{option.Name} needs a file, since each node reads it when it starts; {SafeText.Shorten(path, 200)} is a pipe or a terminal.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return path; // who reads it says why that does not work
        }
    }

    /// <summary>Some switches are short for a setting.</summary>
    private static Dictionary<string, string> SettingsOf(ParseResult parsed, MachineOptions? machines)
    {
        var settings = new Dictionary<string, string>(parsed.GetRequiredValue(Settings));
        if (parsed.GetRequiredValue(Record))
        {
            settings["actorlab.trace.record"] = "on";
        }

        if (parsed.GetRequiredValue(Tls) || machines is { Spread: true })
        {
            settings[NodeSystem.TlsKey] = "on";
        }

        return settings;
    }

    /// <exception cref="BadInput">A setting is no HOCON, or one of the lab's own that it does not have: it would change nothing.</exception>
    internal static void RequireKnown(IReadOnlyDictionary<string, string> settings, string hocon)
    {
        if (settings.Count == 0 && hocon.Length == 0)
        {
            return;
        }

        try
        {
            var unknown = LabHocon.UnknownKey(LabHocon.FromPairs(settings)) is { } setting ? $"--settings: {setting}"
                : hocon.Length > 0 && LabHocon.UnknownKey(LabHocon.ReadFile(hocon)) is { } key ? $"{SafeText.Shorten(hocon, 200)}: {key}"
                : null;
            if (unknown is not null)
            {
                throw new BadInput(unknown);
            }
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }
    }

    /// <exception cref="BadInput">The console would have the port of a node: that node would find it taken.</exception>
    private static void RequireApart(int port, int? etcd, int nodes)
    {
        if (etcd is > 0 and { } first && port >= first && port < first + nodes)
        {
            throw new BadInput(
                $"--port {port} and --etcd {first} share a port: n{port - first + 1} would serve clients of etcd on {port}, where the console is. Choose another one for either.");
        }
    }

    /// <exception cref="BadInput">One is not known, or no other node is left.</exception>
    private static IReadOnlyList<string> NodesOf(string without, int nodes)
    {
        if (without.Length == 0)
        {
            return [];
        }

        string[] all = [.. NodeId.Range(nodes).Select(id => id.Name)];
        string[] names = [.. without.Split(',').Distinct()];
        if (names.Except(all).FirstOrDefault() is { } unknown)
        {
            throw new BadInput(Suggest.Unknown("node", unknown, all));
        }

        return names.Length < all.Length
            ? names
            : throw new BadInput($"--without {without} leaves no node to start.");
    }

    /// <param name="text">As it was typed.</param>
    /// <param name="checksThem">False where the process in the background will: this one then builds no algorithm.</param>
    /// <exception cref="BadInput">One is not known, or is there twice.</exception>
    private static IReadOnlyList<string> Names(string text, bool checksThem)
    {
        if (!checksThem && text != UpOptions.Nothing)
        {
            return text.Split(',');
        }

        string[] names = text == UpOptions.Nothing ? [] : [.. text.Split(',').Select(Aliases.Scenario)];
        foreach (var name in names)
        {
            if (!AlgorithmIndex.RunsOnNodes(name))
            {
                throw new BadInput(Suggest.Unknown("scenario", name, AlgorithmIndex.FormNames));
            }
        }

        return names.Distinct().Count() == names.Length
            ? names
            : throw new BadInput($"--run {SafeText.Shorten(text, 60)} names a scenario twice; it runs once.");
    }
}
