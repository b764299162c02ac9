using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Algorithms.Raft;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;
using static ActorLab.Workbench.XunitVersion;

namespace ActorLab.Tests.Playground;

/// <summary>What "Save as spec" writes. <c>.ci/saved-specs</c> compiles and runs the specs that these tests keep.</summary>
public sealed class SavedSpecTests
{
    private const string Alone = """{"users": "none"}""";

    /// <summary>Without CheckQuorum, an isolated leader goes on leading.</summary>
    private const string Stubborn = """{"users": "none", "values": {"prevote": 0}}""";

    [Fact]
    public void A_fault_strikes_whichever_node_leads()
    {
        var page = Do(Page.Watch("raft", Alone), "raft put colour blue");
        var leader = LeaderOf(page);
        Do(page, $"node kill {leader}", "raft put colour red", $"node start {leader}", $"raft get colour --node {leader}");

        var spec = Keep(page, "failover");

        Assert.Matches(@"(?s)ExitAsync\(leader\).*AwaitLeaderAsync\(followers\[0\], followers\[1\]\).*RestartAsync\(leader\)", spec);
        Assert.Contains("""Tell(new KvCommand.Put("colour", "red"), TestActor)""", spec, StringComparison.Ordinal);
        Assert.Matches("""AssertPropertiesAsync\([^)]*"Linearizability""", spec);
        Assert.DoesNotMatch("Left out|Delay|Sleep", spec);
    }

    [Theory]
    [InlineData(null, "ActorLab.Testing", "xunit")]
    [InlineData("3", "ActorLab.Testing.Xunit3", "xunit.v3.mtp-off")]
    public void A_spec_is_saved_for_either_xunit(string? version, string kit, string xunit)
    {
        var saved = Do(Page.Watch("raft", Alone), "raft put colour blue").Ask("spec", ("xunit", version));
        Assert.Matches($"(?s)Include=\"{kit}\".*Include=\"{xunit}\"", saved.Object("project").Text($"{saved["name"]}.csproj"));
        Assert.Contains($"It needs the package {kit} and", saved.Text("text"), StringComparison.Ordinal);
        Assert.Equal(version is null, saved.Text("text").Contains("Xunit.Abstractions", StringComparison.Ordinal));
    }

    [Fact]
    public void A_step_that_no_spec_can_take_is_named_at_the_top_and_in_its_place()
    {
        var page = Do(Page.Watch("raft", Alone), "raft put colour blue", "node pause n2", "node resume n2", "clocks skew n1 1s");
        var spec = page.Ask("spec").Text("text");
        Assert.Equal(2, Regex.Count(spec, "// Left out: the pause of n2"));
        Assert.Equal(2, Regex.Count(spec, "// Left out: clocks skew"));
    }

    [Fact]
    public void The_spec_of_a_run_that_broke_liveness_does_not_pass_in_silence()
    {
        var raft = RaftAlgorithm.Value;
        var scenario = raft.Families[0].With(default(Map<string, int>));
        var name = RaftLiveness.All[0].Name;
        var verdicts = default(Map<string, VerdictKind>).Set(name, VerdictKind.Violated);
        var spec = new PlayedRoles(raft, SpecSubject.Of(raft, "check:raft", default), scenario, [], verdicts).ToSpec(Two);
        Assert.Contains($"Assert.Fail(\"The saved run broke {name},", spec.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Texts_link_rules_and_one_way_partitions_become_code()
    {
        var page = Do(Page.Watch("raft", Alone), """raft put 'a"b' 'grün'""", "link duplicate", "partition one-way 'n1>n2'");
        var spec = Keep(page, "links");
        Assert.Contains("""new KvCommand.Put("a\"b", "gr\u00fcn")""", spec, StringComparison.Ordinal);
        Assert.Matches(@"(?s)SetLinkRulesAsync\(new LinkRule.Duplicate.*BlackholeAsync\(.*Direction.Send", spec);
    }

    [Theory]
    [InlineData("paxos", false, "nothing to assert")]
    [InlineData("generals", false, "synchronous rounds")]
    [InlineData("peterson", true, "textbook model")]
    public void A_run_that_no_spec_could_check_is_refused(string name, bool isSteered, string why) =>
        Assert.Contains(why, (isSteered ? Page.Steer(name) : Page.Watch(name)).Ask("spec").Text("error"), StringComparison.Ordinal);

    [Theory]
    [InlineData("paxos")]
    [InlineData("commit")]
    [InlineData("multi-paxos")]
    [Trait("Tier", "Weekly")]
    public void A_run_with_the_algorithms_own_users_is_saved(string name)
    {
        var setup = Page.With("{}", ("name", name));
        var saved = Page.With("""{"branches": [["@700000 node restart n2", "@1200000"]]}""", ("setup", setup));
        Assert.Matches("(?s)ExitAsync.*RestartAsync.*AssertPropertiesAsync", Keep(new Page().Do("open", ("saved", saved)), name));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void A_mutants_run_requires_no_reply_that_correct_code_would_not_give()
    {
        var spec = Keep(ReadAtDeposedLeader(Page.Watch("raft:reads-at-once", Stubborn)), "mutant");
        Assert.Contains("That run broke: Linearizability.", spec, StringComparison.Ordinal);
        Assert.Matches(@"KvCommand.Get.*\s+await ExpectMsgAsync<object>", spec);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void An_edited_algorithm_is_saved_with_its_source()
    {
        var files = CodeTests.SourcesOf("raft.json");
        var path = files.Single(file => file.Key.EndsWith("RaftServer.Clients.cs", StringComparison.Ordinal)).Key;
        var originals = Page.With("{}", (path, files[path]));
        files[path] = files.Text(path).Replace("== Access.StaleRead;", "== Access.StaleRead || state.Leadership is not null;");
        var page = ReadAtDeposedLeader(CodeTests.Running("classic", files, originals).Open(Page.With(Stubborn, ("name", "raft"))));

        var spec = Keep(page, "edited", ("kind", "classic"), ("files", files), ("changed", new JsonArray(path)));

        Assert.Matches("(?s)That run broke.*namespace ActorLab.Algorithms.Raft.Edited;", spec);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void A_program_of_your_own_is_saved_with_its_source()
    {
        var files = CodeTests.SourcesOf("own.json");
        var page = CodeTests.Running("own", files).Open(Page.With("""{"name": "mylock:forgetful"}""")).Until(now => now.Broken.Count > 0);
        Assert.Contains("Tell(new Take(), TestActor)", Keep(page, "own", ("kind", "own"), ("files", files)), StringComparison.Ordinal);
        Keep(page, "own3", ("kind", "own"), ("files", files), ("xunit", "3"));
    }

    [Theory]
    [InlineData("spanner", "snapshot", "SpannerCommand.ReadOnly")]
    [InlineData("chain-replication", "write", "RegisterCommand")]
    [InlineData("broadcasts", "send", "Send")]
    public void The_commands_of_an_algorithm_are_public(string name, string operation, string type)
    {
        var form = Page.Algorithms.All.SelectMany(algorithm => algorithm.Forms).Single(known => known.Name == name);
        var nodes = NodeId.Range(3);
        var palettes = new SimulatedCommands(form, nodes).Palettes;
        var kind = form.Operations.Single(known => known.Name == operation);
        var given = Commands.Parse(palettes.Find(name, kind.Name).Command.Example, palettes, nodes).Given;

        var command = kind.Build(OperationSyntax.Arguments(kind, given).ToMap(pair => pair.Key, pair => pair.Value));

        Assert.StartsWith($"new {type}(", new Literals(node => node.Name).Of(command), StringComparison.Ordinal);
    }

    private static Page ReadAtDeposedLeader(Page page)
    {
        var old = LeaderOf(Do(page, "raft put colour blue"));
        Do(page, $"raft get colour --node {old}", $"partition isolate {old}").Until(now => LeaderOf(now) != old);
        Do(page, $"raft put colour red --node {LeaderOf(page)}").Do("step"); // At one instant, the two would overlap.
        return Do(page, $"raft get colour --node {old}");
    }

    private static string LeaderOf(Page page) => Regex.Matches(page.Ask("spec").Text("text"), @"// (n\d) led")[^1].Groups[1].Value;

    /// <summary>Types each line when the one before has been answered.</summary>
    private static Page Do(Page page, params string[] lines) =>
        lines.Aggregate(page, (before, line) => before.Type(line).Until(now => now.Play.List("waiting").Count == 0));

    /// <summary>Returns the spec, and keeps its project.</summary>
    private static string Keep(Page page, string folder, params (string Name, JsonNode? Value)[] code)
    {
        var saved = page.Ask("spec", code);
        Assert.True(saved["error"] is null, $"{saved["error"]}");
        KeepProject(folder, saved.Object("project").ToDictionary(file => file.Key, file => $"{file.Value}"));
        return saved.Text("text");
    }

    /// <summary>Writes a project to a folder in <c>ACTORLAB_SAVED_SPECS</c> if that is set.</summary>
    internal static void KeepProject(string folder, Dictionary<string, string> files)
    {
        if (Environment.GetEnvironmentVariable("ACTORLAB_SAVED_SPECS") is { } root)
        {
            foreach (var (name, text) in files)
            {
                var path = Path.Combine(root, folder, name);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllText(path, text);
            }
        }
    }
}
