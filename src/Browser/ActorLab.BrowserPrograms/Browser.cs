using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;

namespace ActorLab.BrowserPrograms;

/// <summary>The engine as the web worker sees it. It is the cluster's, with what a reader's code needs.</summary>
[SupportedOSPlatform("browser")]
internal static partial class Browser
{
    private static readonly ClusterEngine Engine = Start();

    [JSExport]
    public static string Ask(string request) => Engine.Ask(request);

    private static ClusterEngine Start()
    {
        Interpreter.KeepReflectionNative();
        _ = new EventLoop(0);
        LoopHooks.Install(ProgramHooks.Owners);
        Agent.GenericHostObserver.Install();
        return BrowserBank.BankEngine.Create(Report, code => new ProgramApplication(code), source => new ProgramLessonHost(source, Report));
    }

    [JSImport("report", "worker")]
    private static partial void Report(string progress);
}
