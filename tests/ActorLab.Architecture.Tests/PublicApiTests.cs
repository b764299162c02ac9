using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Seeded;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Architecture;

/// <summary>Users compile against <c>src/Packages/public-api.txt</c>, and the lab's assemblies against each other's public types.</summary>
public sealed class PublicApiTests
{
    private static readonly List<Assembly> Assemblies =
        [.. SourceProject.All.Select(project => project.Assembly).Except(["ActorLab.PetabridgeCmd"]).Select(Assembly.Load)];

    /// <summary>Stored disks and users' programs name these.</summary>
    private static readonly string[] OtherNamespaces = ["ActorLab.Algorithms.KeyValue", "ActorLab.Cluster.Crdt", "ActorLab.Exercises"];

    [Fact]
    public void Every_listed_name_is_public() =>
        Assert.All(PublicApi.Listed.Where(line => !line.Key.EndsWith('*')), line =>
        {
            var type = Assemblies.Select(assembly => assembly.GetType(line.Key)).FirstOrDefault(found => found is { IsVisible: true });
            Assert.NotNull(type);
            var members = type.GetMembers(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static)
                .Where(member => member is not (MethodBase { IsAssembly: true } or MethodBase { IsPrivate: true }))
                .Select(member => member.Name.Replace("get_", "", StringComparison.Ordinal));
            Assert.Empty(line.Value.Except(members));
        });

    [Fact]
    public void The_whole_test_kit_is_listed() =>
        Assert.Empty(Assembly.Load("ActorLab.Testing").GetExportedTypes().Select(type => type.FullName!).Except(PublicApi.Listed.Keys));

    [Theory]
    [InlineData("ActorLab.Core.NodeId.Range(3).Count", true)]
    [InlineData("ActorLab.Checking.VerdictKind.Violated", true)]
    [InlineData("typeof(ActorLab.Algorithms.Raft.RaftDisk)", true)]
    [InlineData("ActorLab.Core.FaultPlan.None.Cuts", true)]
    [InlineData("ActorLab.Core.FaultPlan.None.OfJournals", false)]
    [InlineData("typeof(ActorLab.Core.FrameJson)", false)]
    [InlineData("typeof(ActorLab.Agent.AgentConfig)", false)]
    public void Only_what_is_listed_compiles(string expression, bool isListed)
    {
        Assert.True(Compiles(expression, image => image));
        Assert.Equal(isListed, Compiles(expression, PublicApi.Restrict));
    }

    [Fact]
    public void Internals_are_visible_only_to_tests_and_to_code_that_is_compiled_at_run_time() => Assert.Empty(
        from assembly in Assemblies
        from friend in assembly.GetCustomAttributes<InternalsVisibleToAttribute>()
        where friend.AssemblyName is not ("ActorLab.Specs" or "ActorLab.Edited" or "ActorLab.Edited.Part" or "ActorLab.Agent.Tokenless")
        where !friend.AssemblyName.EndsWith(".Tests", StringComparison.Ordinal)
        select $"{assembly.GetName().Name} to {friend.AssemblyName}");

    [Fact]
    public void Every_other_public_type_has_the_namespace_of_its_project() => Assert.Empty(
        from assembly in Assemblies
        let project = SourceProject.All.First(known => known.Assembly == assembly.GetName().Name).Folder
        from type in assembly.GetExportedTypes()
        where type is { IsNested: false, Namespace: not null } && !$"{type.Namespace}.".StartsWith($"{project}.", StringComparison.Ordinal)
        where !PublicApi.Listed.ContainsKey(type.FullName!) && !OtherNamespaces.Contains(type.Namespace)
        select type.FullName);

    private static bool Compiles(string expression, Func<byte[], byte[]> view)
    {
        var framework = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(Path.PathSeparator)
            .Where(file => Path.GetDirectoryName(file) == Path.GetDirectoryName(typeof(object).Assembly.Location));
        string[] libraries = ["ActorLab.Core", "ActorLab.Algorithms", "ActorLab.Agent", "MemoryPack.Core"];
        var images = libraries.Select(name => File.ReadAllBytes(Assembly.Load(name).Location));
        return !CSharpCompilation.Create("user")
            .AddSyntaxTrees(CSharpSyntaxTree.ParseText($"using ActorLab.Core; object value = {expression};"))
            .AddReferences(framework.Select(path => MetadataReference.CreateFromFile(path)))
            .AddReferences(images.Select(image => MetadataReference.CreateFromImage(view(image))))
            .GetDiagnostics().Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);
    }
}
