using System.Diagnostics;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;
using ActorLab.Playground;
using ActorLab.Seeded;
using ActorLab.Site;
using ActorLab.Tests.Playground.Goals;
using ActorLab.Tests.Playground.Parity;

namespace ActorLab.Tests.Playground;

/// <summary>
/// Runs the page's engine for Akka without a browser, which is many times faster. The event loop needs its hooks in .NET and in Akka, so
/// this assembly is started again on patched copies of both. That process reads a job from each line, and writes what came of it.
/// </summary>
public sealed class PageProcess : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-page-");
    private string? _dotnet;
    private Process? _ofScripts;
    private Process? _ofPrograms;
    private Process? _ofSearches;

    /// <summary>Only a browser's .NET refuses to wait.</summary>
    private static Type[] HookOwners => [.. ProgramHooks.Owners.Where(owner => owner != typeof(OneThreadHooks))];

    private string Application => Path.Combine(_folder.FullName, "application");

    public static void Main(string[] args)
    {
        if (args is [nameof(RealRun), var program])
        {
            RealRun.Execute(program);
            return;
        }

        using var input = new StreamReader(System.Console.OpenStandardInput());
        using var output = new StreamWriter(System.Console.OpenStandardOutput()) { AutoFlush = true };
        _ = new EventLoop(0);
        LoopHooks.Install(HookOwners);
        GenericHostObserver.Install();
        while (input.ReadLine() is { } line)
        {
            output.WriteLine(args[0] switch
            {
                nameof(GoalTrial) => JsonSerializer.Serialize(JsonSerializer.Deserialize<GoalTrial>(line)!.Run()),
                nameof(TabRun) => JsonSerializer.Serialize(JsonSerializer.Deserialize<TabRun>(line)!.Play()),
                nameof(TabSearch) => JsonSerializer.Serialize(JsonSerializer.Deserialize<TabSearch>(line)!.Run()),
                _ => JsonSerializer.Serialize(JsonSerializer.Deserialize<ClusterScript>(line)!.Play()),
            });
        }
    }

    public void Dispose()
    {
        End(_ofScripts);
        End(_ofPrograms);
        End(_ofSearches);
        _folder.Delete(recursive: true);
    }

    internal Task<PlayedScript> Play(ClusterScript script) => Ask<PlayedScript>(_ofScripts ??= Start(nameof(ClusterScript)), $"{script}");

    internal Task<TabOutcome> Play(TabRun run) => Ask<TabOutcome>(_ofPrograms ??= Start(nameof(TabRun)), JsonSerializer.Serialize(run));

    internal Task<TabFindings> Search(TabSearch search) =>
        Ask<TabFindings>(_ofSearches ??= Start(nameof(TabSearch)), JsonSerializer.Serialize(search));

    /// <summary>Each trial has a process of its own, which frees the programs that it has loaded.</summary>
    internal async Task<GoalScore[]> Run(GoalTrial trial)
    {
        var process = Start(nameof(GoalTrial));
        try
        {
            return await Ask<GoalScore[]>(process, JsonSerializer.Serialize(trial));
        }
        finally
        {
            End(process);
        }
    }

    private static async Task<T> Ask<T>(Process process, string job)
    {
        await process.StandardInput.WriteLineAsync(job);
        var answer = await process.StandardOutput.ReadLineAsync().WaitAsync(Limit) ?? throw new InvalidOperationException(
            $"{Core.SafeText.Shorten(job, 2_000)}\n{await process.StandardError.ReadToEndAsync()}");
        return JsonSerializer.Deserialize<T>(answer)!;
    }

    private static void End(Process? process)
    {
        process?.Kill();
        process?.WaitForExit();
        process?.Dispose();
    }

    private Process Start(string job)
    {
        var assembly = Path.Combine(Application, Path.GetFileName(typeof(PageProcess).Assembly.Location));
        return Process.Start(new ProcessStartInfo(_dotnet ??= Patch(), ["exec", assembly, job])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_gcServer"] = "0", ["TMPDIR"] = _folder.FullName },
        })!;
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
        string[] ofHosting = ["Akka.Remote.Hosting", "Akka.Cluster.Hosting", "Akka.Persistence.Hosting", "Akka.Persistence.Sql.Hosting"];
        foreach (var name in TestProjects.Libraries.Concat(ofHosting))
        {
            File.Copy(BuiltSite.Inputs.PathOf(name), Path.Combine(Application, $"{name}.dll"), overwrite: true);
        }

        CopyFiles(Path.Combine(installed, "../../Microsoft.AspNetCore.App", Path.GetFileName(installed)), all, "*.dll");
        CopyFiles(Application, all, "*.dll");
        CopyFiles(installed, all, "*.dll");

        // Only a browser's .NET has this class.
        var hooks = HookOwners.SelectMany(HookAttribute.SitesOf).Select(hook => hook.Site)
            .Where(site => site.Target.Type != "System.Reflection.RuntimeFieldInfo");
        Patcher.Patch(all, patched.FullName, [.. hooks]);
        foreach (var file in patched.EnumerateFiles())
        {
            string[] frameworks = [copied, Path.Combine(copied, "../../Microsoft.AspNetCore.App", Path.GetFileName(copied))];
            var folder = Array.Find(frameworks, framework => File.Exists(Path.Combine(framework, file.Name))) ?? Application;
            file.CopyTo(Path.Combine(folder, file.Name), overwrite: true);
        }

        AkkaPack.CompileBank(BuiltSite.Inputs).ForEach(file => File.WriteAllBytes(Path.Combine(Application, file.Name), file.Bytes));
        return dotnet;
    }
}
