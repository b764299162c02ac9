using System.Diagnostics;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;
using ActorLab.Seeded;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>
/// Runs the page's engine for Akka and for programs without a browser, as <see cref="ClusterProcess"/> does. Lessons also need the hooks
/// in Akka, so the process gets a patched copy of this assembly's folder too. It reads a <see cref="GoalTrial"/> from each line.
/// </summary>
public sealed class GoalProcess : IDisposable
{
    public const string Argument = "goals";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-goals-");
    private string? _dotnet;

    private string Application => Path.Combine(_folder.FullName, "application");

    /// <summary>Only a browser's .NET refuses to wait.</summary>
    private static Type[] HookOwners => [.. ProgramHooks.Owners.Where(owner => owner != typeof(OneThreadHooks))];

    public static void Serve(StreamReader input, StreamWriter output)
    {
        _ = new EventLoop(0);
        LoopHooks.Install(HookOwners);
        GenericHostObserver.Install();
        output.WriteLine(JsonSerializer.Serialize(JsonSerializer.Deserialize<GoalTrial>(input.ReadLine()!)!.Run()));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    internal async Task<GoalScore[]> Run(GoalTrial trial)
    {
        var assembly = Path.Combine(Application, Path.GetFileName(typeof(GoalProcess).Assembly.Location));
        using var process = Process.Start(new ProcessStartInfo(_dotnet ??= Patch(), ["exec", assembly, Argument])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_gcServer"] = "0" },
        })!;
        try
        {
            var errors = process.StandardError.ReadToEndAsync();
            await process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(trial));
            var answer = await process.StandardOutput.ReadLineAsync().WaitAsync(Limit) ?? throw new InvalidOperationException(await errors);
            return JsonSerializer.Deserialize<GoalScore[]>(answer)!;
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync();
        }
    }

    private static void CopyFiles(string from, string to, string pattern)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.EnumerateFiles(from, pattern))
        {
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)), overwrite: true);
        }
    }

    /// <summary>The hooks of all assemblies share one table in .NET's own, so they are patched together.</summary>
    /// <returns>The copy's <c>dotnet</c>.</returns>
    private string Patch()
    {
        var dotnet = PrivateRuntime.Require(Path.Combine(_folder.FullName, "runtime"), _ => { }, hooks: []);
        var installed = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        var copied = Path.Combine(Path.GetDirectoryName(dotnet)!, Path.GetRelativePath(Path.Combine(installed, "../../.."), installed));
        var all = Path.Combine(_folder.FullName, "all");
        var patched = _folder.CreateSubdirectory("patched");
        CopyFiles(AppContext.BaseDirectory, Application, "*.dll");
        CopyFiles(AppContext.BaseDirectory, Application, "*.runtimeconfig.json");
        CopyFiles(Path.Combine(installed, "../../Microsoft.AspNetCore.App", Path.GetFileName(installed)), all, "*.dll");
        CopyFiles(Application, all, "*.dll");
        CopyFiles(installed, all, "*.dll");

        // Only a browser's .NET has this class.
        var hooks = HookOwners.SelectMany(HookAttribute.SitesOf).Select(hook => hook.Site)
            .Where(site => site.Target.Type != "System.Reflection.RuntimeFieldInfo");
        Patcher.Patch(all, patched.FullName, [.. hooks]);
        foreach (var file in patched.EnumerateFiles())
        {
            var folder = File.Exists(Path.Combine(installed, file.Name)) ? copied : Application;
            file.CopyTo(Path.Combine(folder, file.Name), overwrite: true);
        }

        return dotnet;
    }
}
