using System.Diagnostics;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Playground.Parity;

/// <summary>A program as it was written, in a process of its own on the installed .NET, with real threads and time.</summary>
internal static class RealRun
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    /// <returns>The lines that it has printed.</returns>
    public static async Task<string[]> Of(Dictionary<string, string> sources)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-real-");
        var path = Path.Combine(folder.FullName, "Program.dll");
        var result = CSharpCompilation.Create(
            "Program", sources.Values.Select(text => CSharpSyntaxTree.ParseText(text)), BlockingCallTests.References,
            new CSharpCompilationOptions(OutputKind.ConsoleApplication)).Emit(path);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));

        // With few threads in the pool, a program that blocks would wait for more of them.
        using var process = Process.Start(new ProcessStartInfo("dotnet", [typeof(RealRun).Assembly.Location, nameof(RealRun), path])
        {
            RedirectStandardOutput = true,
            Environment = { ["DOTNET_ThreadPool_ForceMinWorkerThreads"] = "20" },
        })!;
        try
        {
            var printed = await process.StandardOutput.ReadToEndAsync().WaitAsync(Limit);
            return printed.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        }
        finally
        {
            process.Kill();
            await process.WaitForExitAsync();
            folder.Delete(recursive: true);
        }
    }

    /// <summary>The test assembly starts it, because that has all libraries.</summary>
    public static void Execute(string path)
    {
        var program = Assembly.LoadFrom(path);
        Assembly.SetEntryAssembly(program);
        program.EntryPoint!.Invoke(null, [Array.Empty<string>()]);
    }
}
