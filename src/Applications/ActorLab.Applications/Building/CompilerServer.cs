using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>
/// The SDK's C# compiler as a child of the lab, for a command that builds again and again. Most of a small build is the start of a
/// compiler. The usual server would outlive the lab.
/// </summary>
public sealed class CompilerServer : IDisposable
{
    /// <summary>MSBuild's variable for the name of a compiler server.</summary>
    private const string NameVariable = "SharedCompilationId";

    private readonly string _program;
    private readonly Process _process;

    private CompilerServer(string program)
    {
        _program = program;
        _process = ChildProcesses.Start(Tune(Command("-timeout:0"))); // it never ends for being idle
        _ = ChildOutput.Ends(_process.StandardOutput, ChildOutput.MaxLineBytes);
        _ = ChildOutput.Ends(_process.StandardError, ChildOutput.MaxLineBytes);
    }

    /// <summary>The pipe on which builds reach it.</summary>
    public string Name { get; } = $"actorlab-{Guid.NewGuid():N}";

    /// <summary>A server that the lab's caller keeps running for many commands, as a CI script may.</summary>
    private static string? CallersServer => Environment.GetEnvironmentVariable(NameVariable) is { Length: > 0 } name ? name : null;

    /// <summary>Starts the compiler of the SDK that builds in a folder.</summary>
    /// <returns>Null if it cannot be found, which only costs time.</returns>
    public static async Task<CompilerServer?> Start(string folder, CancellationToken stopped)
    {
        var dotnet = new FileInfo(OwnProgram.DotnetHost());
        var asked = await ChildProcesses.Run(new(OwnProgram.DotnetHost(), ["--version"]) { WorkingDirectory = folder }, stopped)
            .ConfigureAwait(false);
        if (asked is not { ExitCode: 0, Output: [var version] } || !dotnet.Exists)
        {
            return null;
        }

        var root = Path.GetDirectoryName((dotnet.ResolveLinkTarget(returnFinalTarget: true) ?? dotnet).FullName)!;
        var program = Path.Combine(root, "sdk", version.Trim(), "Roslyn", "bincore", "VBCSCompiler.dll");
        return File.Exists(program) ? new(program) : null;
    }

    /// <summary>Has a build use the server of this name, or the caller's, or none, and leave no process of its own behind.</summary>
    public static void AddSwitches(ProcessStartInfo build, string? name)
    {
        name ??= CallersServer;
        if (name is null)
        {
            build.ArgumentList.Add("--disable-build-servers");
            return;
        }

        // As variables, because the build of a single file refuses MSBuild's switches.
        build.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        build.Environment["UseRazorBuildServer"] = "false";
        build.Environment[NameVariable] = name;
    }

    /// <summary>Turns off what costs a compiler or a build more time in .NET than it gains.</summary>
    public static ProcessStartInfo Tune(ProcessStartInfo start)
    {
        start.Environment.TryAdd("DOTNET_TieredPGO", "0");
        start.Environment.TryAdd("DOTNET_EnableWriteXorExecute", "0");
        start.Environment.TryAdd("DOTNET_TC_CallCountThreshold", "7D0"); // hexadecimal: optimise only what is called 2,000 times
        return start;
    }

    /// <summary>Asks it to end first, so that it removes its pipe and its copies of analyzers.</summary>
    public void Dispose()
    {
        using var over = new CancellationTokenSource(TimeSpan.FromSeconds(3));
        Task.WaitAny(ChildProcesses.Run(Command("-shutdown"), over.Token));
        ChildProcesses.End(_process);
        _process.Dispose();
    }

    private ProcessStartInfo Command(string option) =>
        ChildProcesses.InOwnSession(OwnProgram.DotnetHost(), [_program, $"-pipename:{Name}", option]);
}
