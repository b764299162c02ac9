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
        // The compiler server inherits this. Profiling itself costs it a third of a first build, and pays off only in later ones.
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");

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
