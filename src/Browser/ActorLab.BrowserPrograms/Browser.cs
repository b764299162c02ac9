using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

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
        LoopHooks.Install(ProgramHooks.Owners);
        Agent.GenericHostObserver.Install();
        return new ClusterEngine(Report, code => code is null ? new PrecompiledBank() : new ProgramApplication(code), HostOf);
    }

    private static BrowserLessonHost HostOf(LessonPlan plan, JsonNode source) =>
        plan.Run is [ProgramCourse.Name] ? new ProgramLessonHost(source, Report) : new ClusterLessonHost(plan, Report);

    [JSImport("report", "worker")]
    private static partial void Report(string progress);
}
