using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// What all simulated processes share, static fields included. Filling these again would cost every start more than the rest of it.
/// </summary>
internal static class SharedPackages
{
    /// <summary>See <see cref="CopyPlan.Shared"/>. The manual has this list too, under "Static fields".</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        // It keeps the state of a process in that process.
        ProgramAssemblies.Agent,

        // Caches of reflection and of compiled code. Their settings are not shared.
        "Newtonsoft.Json", "-Newtonsoft.Json.JsonConvert", "-Newtonsoft.Json.Serialization.DefaultSerializationBinder",
        "Google.Protobuf", "LanguageExt.Core", "linq2db", "Akka.Tools.MatchHandler.CachedMatchCompiler`1",

        // Their fields mirror the native library, of which a worker has one.
        "SQLitePCLRaw.*",

        // A test framework lists the tests once, and runs each in another process.
        "xunit.*", "nunit.framework", "MSTest.*", "Microsoft.VisualStudio.TestPlatform.*", "Microsoft.TestPlatform.*",
        "Microsoft.Testing.*",
    ];
}
