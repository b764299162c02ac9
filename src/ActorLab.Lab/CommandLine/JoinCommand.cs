using System.CommandLine;
using System.Globalization;
using System.Net;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab join</c>.</summary>
internal static class JoinCommand
{
    private static readonly Argument<string> Target = new("lab") { Arity = ArgumentArity.ZeroOrOne, Description = "ADDRESS:PORT, as lab up --listen printed it" };
    private static readonly Option<string> Code = Switches.Text("--code", "The one-time code; not needed to rejoin", "CODE", "");
    private static readonly Option<string> CodeFile = Switches.Text("--code-file", "Read the code from a file that lab up --codes wrote", "FILE", "");
    private static readonly Option<string> Name = Switches.Text("--name", "What the lab calls this machine; its host name if not given", "NAME", "");
    private static readonly Option<string> Listen = Switches.Text("--listen", "This machine's address; the one that leads to the lab if not given", "ADDRESS", "");
    private static readonly Option<int> Port = Switches.Number("--port", "This machine's port; its nodes use the next nine", UpOptions.DefaultPort, 1, MachineNetwork.MaxPort);
    private static readonly Option<string> Data = Switches.Text("--data", "Where this machine keeps its certificate and its nodes' disks", "DIR", AgentFolder.Default);
    private static readonly Option<bool> Wait = Switches.Flag("--wait", "Wait for a lab that is not up yet");

    public static Command Build()
    {
        var command = new Command("join", "Add this machine to a lab on another one, which can then run nodes and simulations here. With --app, it also simulates that application for lab simulate --spread. Runs until Ctrl-C or SIGTERM.")
        {
            Target, Code, CodeFile, Name, Listen, Port, Data, Wait,
        };
        command.AddAll(SubjectSwitches.OfEither);
        command.SetAction(parsed => Run(parsed));
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var lab = EndPointOf(parsed.GetValue(Target) ?? "");
        var code = CodeOf(parsed.GetRequiredValue(Code), parsed.GetRequiredValue(CodeFile));
        var name = MachineIdentity.CheckedName(parsed.GetRequiredValue(Name) is { Length: > 0 } given ? given : MachineIdentity.HostName);
        var address = parsed.GetRequiredValue(Listen) is { Length: > 0 } own ? MachineNetwork.OwnAddress(own) : MachineNetwork.AddressTowards(lab);
        var view = new PlainView(System.Console.Out);
        Posix.KeepPrivate();
        SpreadJob.ReserveThreads();
        using var signals = new StopSignals();
        using var folder = new AgentFolder(parsed.GetRequiredValue(Data));
        using var launcher = await LauncherOf(parsed, Say, signals.Token).ConfigureAwait(false);
        using var pool = launcher is null ? null : new WorkerPool(launcher);
        await using var agent = new MachineAgent(AlgorithmIndex.Known, folder, address, Say)
        {
            Simulates = pool is null ? null : new JoinedSearch(pool).Do,
        };

        // The port closes before the nodes stop, so the console sees a machine that left rather than nodes that failed.
        await using var port = new MachinePort(new IPEndPoint(address, parsed.GetRequiredValue(Port)), folder.Certificate);
        await port.Serve(fingerprint => fingerprint == folder.LabFingerprint, LabSecurity.MaxBodyBytes, agent.Map).ConfigureAwait(false);
        try
        {
            await new LabMembership(AlgorithmIndex.Known, lab, name, port, folder, code) { Waits = parsed.GetRequiredValue(Wait) }
                .Keep(agent, Say, signals.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            Say("Leaving the lab. The same command rejoins it with the nodes' disks.");
        }

        return ExitCode.Success;

        void Say(string sentence) => view.Line(sentence);
    }

    /// <returns>Null without <c>--app</c>.</returns>
    private static async Task<WorkerLauncher?> LauncherOf(ParseResult parsed, Action<string> say, CancellationToken stopped)
    {
        if (SubjectSwitches.ReadEither(parsed) is not var (app, nodes))
        {
            return null;
        }

        WorkerLauncher? launcher = null;
        var trouble = await SimulationTrouble.Of(
            async () => launcher = await WorkerLauncher.Prepare(app, nodes, say, stopped).ConfigureAwait(false), stopped)
            .ConfigureAwait(false);
        return trouble is null ? launcher : throw new CommandFailed(trouble);
    }

    private static IPEndPoint EndPointOf(string text) => text.Split(':') switch
    {
        [{ Length: > 0 } host] => new IPEndPoint(MachineNetwork.Resolve(host), UpOptions.DefaultPort),
        [{ Length: > 0 } host, var digits] when ushort.TryParse(digits, CultureInfo.InvariantCulture, out var port) && port > 0 =>
            new IPEndPoint(MachineNetwork.Resolve(host), port),
        _ => throw new BadInput($"lab join needs the lab's address, such as 192.168.1.20:9110{(text.Length == 0 ? "" : $", not \"{SafeText.Shorten(text, 60)}\"")}."),
    };

    /// <summary>A file is read only once the lab answers, because the lab writes it as it starts.</summary>
    private static Func<JoinCode?> CodeOf(string text, string file)
    {
        if (text.Length > 0 && file.Length > 0)
        {
            throw new BadInput("Give either --code or --code-file, not both.");
        }

        var code = text.Length > 0 ? JoinCode.Parse(text) : null;
        return () => file.Length > 0 ? Read(file) : code;
    }

    private static JoinCode Read(string file)
    {
        try
        {
            return JoinCode.Parse(TextFile.Read(file, 1_024));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new BadInput($"The code in {SafeText.Shorten(file, 200)} cannot be read: {e.Message}");
        }
    }
}
