using System.Runtime.InteropServices;

namespace Reality;

/// <summary>The ways in which a process ends. Each leaves a file for every piece of its code that has run.</summary>
public static class Endings
{
    /// <summary>The program prints this when it waits for a signal.</summary>
    public const string Ready = "ready";

    public static int Run(string ending, string folder)
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Mark("exit handler");
        AppDomain.CurrentDomain.UnhandledException += (_, _) => Mark("exception handler");
        using var stop = new ManualResetEventSlim();
        using var signal = ending != "handles" ? null : PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stop.Set();
        });
        try
        {
            using var buffered = new StreamWriter(Path.Combine(folder, "buffered"));
            using var temporary = File.Create(Path.Combine(folder, "deleted on close"), 1, FileOptions.DeleteOnClose);
            buffered.Write("flushed");
            switch (ending)
            {
                case "returns":
                    StartLate("foreground thread", 20, isBackground: false);
                    StartLate("background thread", Timeout.Infinite, isBackground: true);
                    break;
                case "exits":
                    Environment.Exit(4);
                    break;
                case "asserts":
                    System.Diagnostics.Trace.Assert(folder.Length == 0);
                    break;
                case "throws":
                    new Thread(() => throw new InvalidOperationException()).Start();
                    stop.Wait();
                    break;
                default:
                    Console.WriteLine(Ready);
                    stop.Wait();
                    break;
            }
        }
        finally
        {
            Mark("finally");
        }

        return 5;

        void Mark(string name) => File.WriteAllText(Path.Combine(folder, name), "");

        void StartLate(string name, int millis, bool isBackground) => new Thread(() =>
        {
            Thread.Sleep(millis);
            Mark(name);
        })
        { IsBackground = isBackground }.Start();
    }

    /// <summary>The files in the folder, with what they hold.</summary>
    public static string Left(string folder) =>
        string.Join(", ", Directory.GetFiles(folder).Order(StringComparer.Ordinal).Select(
            file => $"{Path.GetFileName(file)}={File.ReadAllText(file)}"));
}
