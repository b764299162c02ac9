using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// What all simulated processes share, static fields included. Filling these again would cost every start more than the rest of it.
/// </summary>
internal static class SharedPackages
{
    /// <summary>Akka's SQL journal uses only its caches. A program that uses it directly may have settings in it too.</summary>
    private const string Linq2Db = "linq2db";

    /// <summary>The manual has this list too, under "Static fields".</summary>
    private static readonly string[] Always =
    [
        // It keeps the state of a process in that process.
        ProgramAssemblies.Agent,

        // Constants, and caches of compiled code.
        "Google.Protobuf", "LanguageExt.Core", "Akka.Tools.MatchHandler.CachedMatchCompiler`1",

        // Their fields mirror the native library, of which a worker has one.
        "SQLitePCLRaw.*",

        // A test framework lists the tests once, and runs each in another process.
        "xunit.*", "nunit.framework", "MSTest.*", "Microsoft.VisualStudio.TestPlatform.*", "Microsoft.TestPlatform.*",
        "Microsoft.Testing.*",
    ];

    /// <summary>See <see cref="CopyPlan.Shared"/>.</summary>
    public static IReadOnlyList<string> For(ProgramAssemblies program)
    {
        var own = program.Files.Projects.Select(program.OwnPathOf).Append(program.Library).OfType<string>().Where(program.IsUsers);
        return own.Any(path => AssemblyHeader.Of(path)?.References.Contains(Linq2Db) == true) ? Always : [.. Always, Linq2Db];
    }
}
