using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;

namespace ActorLab.BrowserBank;

/// <summary>The engine as the web worker sees it.</summary>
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
        LoopHooks.Install([typeof(LoopHooks), typeof(OneThreadHooks), typeof(MessageHooks)]);
        return BankEngine.Create(Report);
    }

    [JSImport("report", "worker")]
    private static partial void Report(string progress);
}
