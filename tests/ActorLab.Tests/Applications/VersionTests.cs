using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;

namespace ActorLab.Tests.Applications;

/// <summary>The versions of Akka.NET and of .NET with which a program is let in.</summary>
public sealed class VersionTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("1.5.30", null, "^$")]
    [InlineData("1.5.99", null, "^$")]
    [InlineData("1.5.2", "Cluster.Leave", "1.5.2 lacks Cluster.Leave")]
    [InlineData("1.4.51", null, "update its packages")]
    [InlineData("1.6.0", null, "^(?!.*update).*only for 1.5")]
    public void Any_1_5_that_lacks_nothing_is_accepted(string version, string? missing, string refusal) =>
        Assert.Matches(refusal, AkkaVersion.WhyNot(Version.Parse(version), () => missing) ?? "");

    [Fact]
    public void The_labs_own_Akka_lacks_nothing() => Assert.Null(AkkaVersion.FirstMissing());

    [Fact]
    public void A_store_is_called_by_an_Akka_that_passes_no_token()
    {
        var generated = StoreClasses.Generate([typeof(NewerStore)]).GetType(nameof(NewerStore))!;
        Assert.Equal("store a 7", ((OlderStore)Activator.CreateInstance(generated, "store")!).Read("a", 7));
    }

    [Theory]
    [InlineData("8.0.0", "11.0.0")]
    [InlineData("10.0.3", "11.0.0")]
    [InlineData("11.0.3", "11.0.3")]
    [InlineData("12.0.0-rc.1", "12.0.0-rc.1")]
    public void A_program_runs_on_the_labs_runtime_unless_it_needs_a_later_one(string own, string wanted)
    {
        var options = OptionsFor($$"""{ "framework": { "name": "Microsoft.NETCore.App", "version": "{{own}}" } }""");
        Assert.Equal(wanted, (string?)options["framework"]!["version"]);
    }

    [Theory]
    [InlineData("""{ "includedFrameworks": [], "configProperties": { "System.StartupHookProvider.IsSupported": false } }""", "agent")]
    [InlineData("[", "cannot be read")]
    [InlineData("""{ "framework": 7 }""", "cannot be read")]
    public void One_that_might_not_get_the_agent_is_never_started(string options, string words) =>
        Assert.Contains(words, Assert.Throws<BadInput>(() => OptionsFor(options)).Message, StringComparison.Ordinal);

    private JsonNode OptionsFor(string options)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "App.runtimeconfig.json"), $$"""{ "runtimeOptions": {{options}} }""");
        return JsonNode.Parse(RuntimeSettings.Of(Path.Combine(_folder.FullName, "App.dll")).Json)!["runtimeOptions"]!;
    }

    public abstract class OlderStore
    {
        public abstract string Read(string id, long number);
    }

    public abstract class NewerStore(string name) : OlderStore
    {
        public virtual string Read(string id, long number, CancellationToken token) => $"{name} {id} {number}";
    }
}
