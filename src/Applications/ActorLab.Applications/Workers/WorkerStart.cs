using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The command line, the variables and the runtime settings with which a worker starts.</summary>
internal static class WorkerStart
{
    /// <summary>Lists, as JSON, the paths that a worker may change.</summary>
    public const string Writable = $"{ProcessEnvironment.WorkerPrefix}WRITABLE";

    /// <summary>Settings of the worker that the user's own environment may override.</summary>
    private static readonly (string Name, string Value)[] Tuning =
    [
        ("DOTNET_GCgen0size", "8000000"), // hexadecimal: most of a run's objects die before a collection

        // Every start compiles some code anew, so compiling is made cheaper, and optimising rarer: after 2,000 calls.
        ("DOTNET_EnableWriteXorExecute", "0"), ("DOTNET_TC_CallCountThreshold", "7D0"), ("DOTNET_TieredPGO", "0"),

        // The optimising thread never ends. A new one would inherit the one processor of the run that started it.
        ("DOTNET_TC_BackgroundWorkerTimeoutMs", "FFFFFFFF"),
    ];

    public static string ProcessorFolder => Path.Combine(RuntimeCache.Usual, "processors");

    /// <param name="dotnet">See <see cref="PrivateRuntime.Require"/>.</param>
    /// <param name="setup">What it runs.</param>
    /// <param name="isDebugged">Whether a debugger may attach.</param>
    public static ProcessStartInfo Of(string dotnet, WorkerSetup setup, bool isDebugged)
    {
        var programs = setup.Application.Nodes.DistinctBy(program => program.Path).Select(one => ProgramFiles.Of(one.Path)).ToList();
        var arguments = OwnProgram.HostArguments();
        var settings = Array.IndexOf(arguments, "--runtimeconfig") + 1;
        arguments[settings] = WriteSettings(arguments[settings], programs, setup.Scratch);
        var start = new ProcessStartInfo(dotnet, [.. arguments, WorkerMain.Name])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new System.Text.UTF8Encoding(),
            StandardOutputEncoding = System.Text.Encoding.UTF8,
        };
        var variables = start.Environment;
        variables["TZ"] = "UTC";
        variables["DOTNET_gcServer"] = "0";
        variables["DOTNET_PROCESSOR_COUNT"] = "4"; // fixed, so that a seed is the same on every machine

        // .NET decides once for a real process whether it has the data of cultures.
        variables["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = setup.Application.Request.Environment
            .GetValueOrDefault("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", programs.TrueForAll(program => program.IsInvariant) ? "1" : "0");
        variables.TryAdd("DOTNET_EnableDiagnostics", isDebugged ? "1" : "0");
        foreach (var (name, value) in Tuning)
        {
            variables.TryAdd(name, value);
        }

        if (setup.Application.Request.Subject is Subject.Tests { ShareWorkers: true })
        {
            variables.TryAdd("DOTNET_GCHeapHardLimit", "80000000"); // 2 GB, so a test that fills memory costs only itself
        }

        variables[PostgresAddress.Variable] = setup.Postgres is null ? null : PostgresAddress.Placeholder;
        variables[Writable] = AgentJson.Write(WritableBy(setup));
        return start;
    }

    /// <summary>For each variable that a start changes only for the worker's sake, the value that the user has given it, or null.</summary>
    public static Dictionary<string, string?> ReplacedBy(ProcessStartInfo start) => start.Environment
        .Where(one => one.Key != PostgresAddress.Variable && one.Value != Environment.GetEnvironmentVariable(one.Key))
        .ToDictionary(one => one.Key, one => Environment.GetEnvironmentVariable(one.Key));

    private static List<string> WritableBy(WorkerSetup setup)
    {
        List<string> paths = [setup.Scratch, Directory.CreateDirectory(ProcessorFolder).FullName];
        paths.AddRange(NamedPaths.Of(setup.Application.Request, setup.Scratch).Select(named => named.Path));
        if (setup.Postgres is { } template)
        {
            paths.Add(Path.GetDirectoryName(template)!);
        }

        return paths;
    }

    /// <summary>
    /// .NET reads many switches only once in a process, so a worker cannot keep the lab's own. Each gets the value on which the programs
    /// agree, or none. Those of the collector stay, because they change only the speed.
    /// </summary>
    /// <returns>The path of the new file.</returns>
    private static string WriteSettings(string labsFile, List<ProgramFiles> programs, string scratch)
    {
        var root = JsonNode.Parse(File.ReadAllText(labsFile))!;
        var properties = root["runtimeOptions"]?["configProperties"]?.AsObject() ?? [];
        var names = properties.Select(one => one.Key).ToList();
        foreach (var name in names.Where(one => !one.StartsWith("System.GC.", StringComparison.Ordinal)))
        {
            properties.Remove(name);
            if (programs.Select(program => program.Switches.GetValueOrDefault(name)).Distinct().ToList() is [{ } agreed])
            {
                properties[name] = agreed;
            }
        }

        if (OperatingSystem.IsWindows())
        {
            // Wine 8 crashes when an exception passes two of reflection's native frames, as one from Main does. Emitted calls have none.
            properties["Switch.System.Reflection.ForceEmitInvoke"] = true;
        }

        var file = Path.Combine(scratch, $"{Guid.NewGuid():N}.runtimeconfig.json");
        File.WriteAllText(file, root.ToJsonString());
        return file;
    }
}
