using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Loader;
using System.Runtime.Versioning;

namespace ActorLab.Playground;

/// <summary>The engine as the web worker sees it.</summary>
[SupportedOSPlatform("browser")]
internal static partial class Browser
{
    private const string Worker = "worker";

    private static readonly Engine Engine = Start();

    [JSExport]
    public static string Ask(string request) => Engine.Ask(request);

    private static Engine Start()
    {
        // The worker cannot download anything. The page starts another one, which has the missing assembly.
        AssemblyLoadContext.Default.Resolving += (_, name) =>
        {
            Miss(name.Name!);
            return null;
        };
        return new Engine(Read, Report);
    }

    [JSImport("miss", Worker)]
    private static partial void Miss(string assembly);

    [JSImport("read", Worker)]
    private static partial byte[] Read(string assembly);

    [JSImport("report", Worker)]
    private static partial void Report(string progress);
}
