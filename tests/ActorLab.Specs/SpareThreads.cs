using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Specs;

/// <summary>
/// Specs share one thread pool with their clusters. If a few of its threads block, .NET adds others only slowly, and every timer is late.
/// The project's settings cannot raise the minimum, because the labs that specs start would inherit them.
/// </summary>
internal static class SpareThreads
{
    [ModuleInitializer]
    public static void Reserve()
    {
        if (Assembly.GetEntryAssembly()?.GetName().Name == "testhost")
        {
            ThreadPool.SetMinThreads(32, 1);
        }
    }
}
