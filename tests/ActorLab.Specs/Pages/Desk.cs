using System.Diagnostics;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Pages;

/// <summary>
/// What the reader of a page sits at: bash in a folder of its own that has the repository's files beside it, and a port for a lab
/// that nobody else uses. As in a terminal, what a command sets is there for the next one.
/// </summary>
internal sealed class Desk : IAsyncDisposable
{
    private static readonly TimeSpan CloneLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan EndLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly TempFolder _folder = new();
    private readonly TempFolder _drawer = new(); // what the reader does not see
    private readonly Process _shell;
    private readonly string _root;
    private string _home;
    private int _commands;

    /// <param name="root">The repository.</param>
    /// <param name="hasPrograms">Whether <c>lab</c> and <c>pbm</c> are on the path from the start on.</param>
    public Desk(string root, bool hasPrograms)
    {
        (_root, _home) = (root, _folder.Path);
        if (!OperatingSystem.IsWindows())
        {
            // Under root, the lab's PostgreSQL runs as another user, who must reach its folder in there.
            const UnixFileMode passable = UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
            File.SetUnixFileMode(_drawer.Path, File.GetUnixFileMode(_drawer.Path) | passable);
        }

        foreach (var name in (string[])["docs", "hocon", "src", "tests"])
        {
            Directory.CreateSymbolicLink(Path.Combine(_home, name), Path.Combine(root, name));
        }

        var start = new ProcessStartInfo("bash", ["--norc", "--noprofile"])
        {
            WorkingDirectory = _home,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        start.Environment["DOTNET_ROOT"] = OwnProgram.StartInfo().Environment["DOTNET_ROOT"];
        start.Environment.Remove("DOTNET_TC_CallCountingDelayMs"); // see clusters.runsettings
        start.Environment.Remove("DOTNET_TieredPGO"); // see .ci/run
        start.Environment.Remove("DOTNET_EnableWriteXorExecute");
        start.Environment["XDG_RUNTIME_DIR"] = _home;
        start.Environment["TMPDIR"] = _drawer.Path;
        start.Environment["PATH"] = $"{(hasPrograms ? $"{AppContext.BaseDirectory}:" : "")}{Environment.GetEnvironmentVariable("PATH")}";
        _shell = Process.Start(start)!;

        // The programs of the path, asked for this desk's port.
        var port = Ports.Free(1)[0];
        _shell.StandardInput.WriteLine($$"""
            lab() { [ "$1" != up ] || set -- "$@" --port={{port}}; command lab "$@"; }
            pbm() { command pbm 127.0.0.1:{{port}} "$@"; }
            dotnet() { [ "$1 ${@: -1}" != 'run up' ] || set -- "$@" --port={{port}}; command dotnet "$@"; }
            """);
    }

    private RunFile? Run => RunFile.Read(Path.Combine(_home, UpOptions.DefaultData)) is { Pid: > 0 } run && LabProcess.IsAlive(run.Pid) ? run : null;

    /// <summary>Goes on in a clone of the repository, as it was committed last, with its programs on the path.</summary>
    public async Task Clone()
    {
        _home = Path.Combine(_folder.Path, "clone");
        if (!Directory.Exists(_home))
        {
            await Type($"git clone -q '{_root}' '{_home}' && cd '{_home}'", CloneLimit);
            await Type("unset FullBuild; PATH=$PWD/src/ActorLab.Lab/bin/Debug/net11.0:$PATH", CloneLimit);
        }
    }

    /// <summary>Types a command into the shell and waits for its end.</summary>
    public async Task<(int Exit, string Output)> Type(string command, TimeSpan limit)
    {
        if (_shell.HasExited)
        {
            return (-1, "The shell is gone.");
        }

        var file = Save(command);
        await _shell.StandardInput.WriteLineAsync($"source {file} < /dev/null > {file}.out 2>&1; echo $?");
        try
        {
            var exit = await _shell.StandardOutput.ReadLineAsync().WaitAsync(limit);
            return (int.Parse(exit ?? "-1", CultureInfo.InvariantCulture), OutputOf(file));
        }
        catch (TimeoutException)
        {
            _shell.Kill(entireProcessTree: true);
            return (-1, $"{OutputOf(file)}\nIt was not over after {limit.TotalSeconds:0} s, and nothing was typed after it.");
        }
    }

    /// <summary>Starts a lab in a terminal of its own, where it stays until the page is over, and waits until it is ready.</summary>
    public async Task<(int Exit, string Output)> StartLab(string command, TimeSpan limit)
    {
        await EndLab();
        var file = Save(command);
        var (exit, output) = await Type($"(source {file} < /dev/null > {file}.out 2>&1; echo $? > {file}.end) &", EndLimit);
        await Until(() => File.Exists($"{file}.end") || Run?.State == LabState.Ready, limit);
        return (exit != 0 || Run?.State == LabState.Ready ? exit : -1, output + OutputOf(file));
    }

    /// <summary>Types a line at the prompt of the lab that runs here.</summary>
    public async Task<(int Exit, string Output)> TypeAtPrompt(string line, TimeSpan limit)
    {
        if (Run is not { State: LabState.Ready } run)
        {
            return (-1, "No lab runs that could be asked.");
        }

        if (line == "exit")
        {
            return (await EndLab() ? 0 : -1, "");
        }

        var text = new StringWriter();
        using var client = new PbmClient(new PbmAddress("127.0.0.1", run.Port), () => LabToken.Read(run.TokenFile));
        using var stop = new CancellationTokenSource(limit);
        var session = new PbmSession(client, new PbmIo(TextReader.Null, text, text));
        var exit = await PbmScript.RunLine(session, new PbmOptions(), line, stop.Token);
        return (exit, text.ToString());
    }

    public async ValueTask DisposeAsync()
    {
        await EndLab();
        if (!_shell.HasExited)
        {
            _shell.Kill(entireProcessTree: true);
        }

        _shell.Dispose();
        _folder.Dispose();
        _drawer.Dispose();
    }

    /// <returns>Whether no lab is left.</returns>
    private async Task<bool> EndLab()
    {
        if (Run is not { } run)
        {
            return true;
        }

        Posix.Send(run.Pid, Signal.Terminate);
        return await Until(() => !LabProcess.IsAlive(run.Pid), EndLimit);
    }

    private static async Task<bool> Until(Func<bool> condition, TimeSpan limit)
    {
        using var tick = new PeriodicTimer(Pause);
        var watch = Stopwatch.StartNew();
        while (!condition() && watch.Elapsed < limit)
        {
            await tick.WaitForNextTickAsync();
        }

        return condition();
    }

    private string Save(string command)
    {
        var file = Path.Combine(_drawer.Path, $"{++_commands}");
        File.WriteAllText(file, command + "\n");
        return file;
    }

    private static string OutputOf(string file) => File.Exists($"{file}.out") ? File.ReadAllText($"{file}.out") : "";
}
