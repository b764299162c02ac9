using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;

namespace ActorLab.Agent;

/// <summary>Decides whether the agent can run on the program's Akka.NET. It names no type of Akka, which may be missing.</summary>
internal static class AkkaVersion
{
    /// <summary>The agent is compiled against it.</summary>
    private static readonly Version OldestTested = new(1, 5, 71);

    private static readonly Lazy<string?> Missing = new(FirstMissing);

    private static Version? OfProgram => AssemblyFallback.OfProgram("Akka")?.GetName().Version;

    /// <summary>Refuses the program unless its Akka.NET has all that these parts of the lab need.</summary>
    public static void Require(AkkaUse uses, bool needsCluster)
    {
        var version = OfProgram;
        if (WhyNot(uses) is { } why)
        {
            AgentEvent.Refuse(why);
        }

        if (needsCluster && !AssemblyFallback.Has("Akka.Cluster"))
        {
            AgentEvent.Refuse("It has no cluster: add the package Akka.Cluster, and set akka.actor.provider = cluster.");
        }

        if (version < OldestTested)
        {
            AgentEvent.Tell(
                AgentEventKind.Warning, "",
                $"Akka.NET {version!.ToString(3)} has what the lab needs, but is older than those tested ({OldestTested} on).");
        }
    }

    /// <returns>Null if the program's Akka.NET has all that these parts of the lab need.</returns>
    public static string? WhyNot(AkkaUse uses) =>
        WhyNot(OfProgram, () => Missing.Value) ?? WhyNot(AkkaInternals.All.Where(member => uses.HasFlag(member.Use)));

    /// <returns>Null if each member exists, or is in an assembly that the program does not use.</returns>
    internal static string? WhyNot(IEnumerable<AkkaMember> members) =>
        members.FirstOrDefault(member => AssemblyFallback.Has(member.AssemblyName) && !member.Exists) is { } missing
            ? Lacks($"{missing}")
            : null;

    public static string Lacks(string member) => Lacks(OfProgram!, member);

    /// <param name="version">Null for a program without Akka.NET.</param>
    /// <param name="missing">Finds what an older version lacks.</param>
    /// <returns>Null if the agent can run on it.</returns>
    internal static string? WhyNot(Version? version, Func<string?> missing) => version switch
    {
        null => "It does not use Akka.NET: name the project that creates the actor system, "
            + "or write a description and run it with lab simulate.",
        { Major: 1, Minor: 5 } => version < OldestTested && missing() is { } member ? Lacks(version, member) : null,
        _ when version < OldestTested => $"It uses Akka.NET {version.ToString(3)}, and the lab needs a 1.5: update its packages.",
        _ => $"It uses Akka.NET {version.ToString(3)}, and this version of the lab has an agent only for 1.5.",
    };

    /// <summary>Looks up every type and member of Akka that the agent's code names, in those assemblies that the program has.</summary>
    internal static unsafe string? FirstMissing()
    {
        // A simulation runs a rewritten copy, whose tokens are not those of the file.
        var agent = typeof(AkkaVersion).Module;
        agent.Assembly.TryGetRawMetadata(out var start, out var length);
        var metadata = new MetadataReader(start, length);
        foreach (var handle in metadata.MemberReferences)
        {
            var member = metadata.GetMemberReference(handle);
            if (member.Parent.Kind != HandleKind.TypeReference || !IsOfProgramsAkka(metadata, member.Parent))
            {
                continue;
            }

            try
            {
                agent.ResolveMember(MetadataTokens.GetToken(handle));
            }
            catch (Exception e) when (e is MissingMemberException or TypeLoadException or ArgumentException)
            {
                var owner = metadata.GetTypeReference((TypeReferenceHandle)member.Parent);
                return $"{metadata.GetString(owner.Name)}.{metadata.GetString(member.Name)}";
            }
        }

        return null;
    }

    private static bool IsOfProgramsAkka(MetadataReader metadata, EntityHandle scope)
    {
        while (scope.Kind == HandleKind.TypeReference)
        {
            scope = metadata.GetTypeReference((TypeReferenceHandle)scope).ResolutionScope;
        }

        var name = metadata.GetString(metadata.GetAssemblyReference((AssemblyReferenceHandle)scope).Name);
        return name.StartsWith("Akka", StringComparison.Ordinal) && AssemblyFallback.Has(name);
    }

    private static string Lacks(Version version, string member) =>
        $"Its Akka.NET {version.ToString(3)} lacks {member}, which the lab relies on: "
        + (version < OldestTested ? $"update its packages, to {OldestTested} for example." : "use a newer ActorLab.");
}
