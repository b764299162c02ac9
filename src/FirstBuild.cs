using System;
using System.Diagnostics;
using System.Threading;
using Microsoft.Build.Framework;

/// <summary>An MSBuild task for the first build of a clone. Directory.Build.targets compiles and runs it.</summary>
public sealed class FirstBuild : Microsoft.Build.Utilities.Task
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>Whether to report progress on standard error until the build ends.</summary>
    public bool ShowProgress { get; set; }

    public override bool Execute()
    {
        // The compiler server inherits these. Profiling itself costs it a third of a first build, and pays off only in later ones.
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");

        // It optimises only what is called 2,000 times (the value is hexadecimal), and does not map its code twice to do so.
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "7D0");
        Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");

        // Nobody minds its pauses, so it collects seldom, after 128 MB a heap, and never in the background.
        Environment.SetEnvironmentVariable("DOTNET_GCgen0size", "8000000");
        Environment.SetEnvironmentVariable("DOTNET_gcConcurrent", "0");
        if (Environment.ProcessorCount <= 2)
        {
            Environment.SetEnvironmentVariable("DOTNET_gcServer", "0");
        }

        // In a terminal MSBuild shows its own timer. In a pipe, dotnet run prints nothing until the build is done.
        if (ShowProgress && Console.IsOutputRedirected)
        {
            var watch = Stopwatch.StartNew();
            var timer = new Timer(
                _ => Console.Error.WriteLine($"The first build takes a minute or two: {watch.Elapsed.TotalSeconds:0} s so far."),
                null, TimeSpan.Zero, Interval);
            BuildEngine4.RegisterTaskObject(timer, timer, RegisteredTaskObjectLifetime.Build, allowEarlyCollection: false);
        }

        return true;
    }
}
