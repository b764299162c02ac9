using System.Net;
using System.Text;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>What the lab says of a failure: all of it is true, it names the remedy, and it has no secret.</summary>
[Trait("Tier", "CI")]
public sealed class StorySpecs : IDisposable
{
    private static readonly string Key = $"made_up_{string.Concat(Enumerable.Repeat("PLANTED", 9))}";

    private static readonly string[] Short = ["--faults=none", "--time=1s", "--rate=4", "--recovery=3s", "--shrink-time=0"];

    private static readonly string[] Secrets =
        ["--env", $"STRIPE_KEY={Key}", "--env", "SIGNING_KEY=-----BEGIN KEY-----\nPLANTED/BODY\nPLANTED\n-----END KEY-----"];

    private readonly Workplace _here = new();

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_story_follows_every_route_and_calls_only_lost_messages_lost()
    {
        var story = await TraceOf("Routes");
        Assert.Matches(@"(?s)asks RoundRobinPool pool: Note.*Clerk \$a on n1 gets Note.*answers 7 \(Tour.cs:\d+\)", story);
        Assert.Equal(9, story.Split('\n').Count(line => line.Contains(" gets Note", StringComparison.Ordinal)));
        Assert.Matches(@"a stream on n1 fails with FormatException: into a stream \(Tour.cs:\d+, from Tour.cs:\d+\)", story);
        Assert.Matches(@"a stream on n1 fails with \w*TimeoutException.*\(Tour.cs:\d+\)", story);
        Assert.DoesNotMatch("EmptyActor|FormatException: skipped|code on n1 answers|asks :|gets Letter", story);
        Assert.Collection(
            story.Split('\n').Where(line => line.Contains("); ", StringComparison.Ordinal)),
            line => Assert.Matches("Unknown.*had no handler for it", line),
            line => Assert.Matches("lost.*dead letter", line));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_message_to_a_running_router_is_sent_once_and_arrives()
    {
        var story = await TraceOf("Routers");
        var lines = story.Split('\n');
        Assert.Equal(6, lines.Count(line => line.Contains("code on n1 asks", StringComparison.Ordinal)));
        Assert.Equal(7, lines.Count(line => line.Contains(" gets Note", StringComparison.Ordinal)));
        Assert.DoesNotMatch("got no further|EmptyActor|asks Clerk", story);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Equal_questions_from_two_nodes_get_their_own_answers()
    {
        var story = await _here.Lab(1, ["simulate", "--app", $"{Apps.Stories}#Crossing", .. Short, "--threads=1"]);
        Assert.Contains("on n2 asks", story, StringComparison.Ordinal);
        Assert.Contains("on n3 asks", story, StringComparison.Ordinal);
        Assert.DoesNotContain("but it reaches", story, StringComparison.Ordinal);
    }

    /// <summary>A story that changed a step would be told again without lines.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_story_without_actors_follows_calls_retries_endpoints_channels_and_files()
    {
        var description = $"{typeof(Errands).Assembly.Location}#{typeof(Errands).FullName}";
        var story = await _here.Lab(1, ["simulate", "--app", description, .. Short, "--threads=1"]);
        const string line = @" \(Errand.cs:\d+\)";
        Assert.Matches($@"Errand.Run on n1 calls IDrawer.Put\(7, …, \*\*\*\) -> 7{line}", story);
        Assert.Matches($@"sends POST http://post.example/7 -> 503(?s:.*)retries POST http://post.example/7 -> 200{line}", story);
        Assert.Matches(@"code on n1 begins with key = ""errand"", number = 7 \(Program.cs:\d+\)", story);
        Assert.Matches($@"Errand.Work on n1 calls File.WriteAllText\(""done"", ""7""\){line}", story);
        Assert.Matches($"Errand.Work on n1 ends with FormatException: no more{line}", story);
        Assert.Contains("a library on n1 throws NotSupportedException", story, StringComparison.Ordinal);
        Assert.DoesNotContain("PLANTED", story, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(typeof(NothingAnswers), 1, "did not serve")]
    [InlineData(typeof(OneRouteFails), 3, "took no write")]
    [Trait("Tier", "Weekly")]
    public async Task A_node_that_does_not_recover_is_told_with_its_exception_and_its_line(Type description, int exit, string verdict)
    {
        var app = $"{description.Assembly.Location}#{description.FullName}";
        var story = await _here.Lab(
            exit, "simulate", "--app", app, "--faults=none", "--time=4s", "--rate=4", "--recovery=3s", "--shrink-time=0", "--threads=1");
        Assert.Contains(verdict, story, StringComparison.Ordinal);
        Assert.Matches(@"Errand.Once on n1 throws FormatException: used up \(Errand.cs:\d+\)", story);
    }

    [Theory]
    [InlineData("simulate")]
    [InlineData("test")]
    public async Task No_file_of_a_failed_run_has_a_secret(string command)
    {
        var output = await Spill(1, [command, "--app", $"{Apps.Stories}#Spills", .. Short]);
        if (command == "simulate")
        {
            var replay = await _here.Lab(1, "replay", (string)Workplace.RunsIn(output)[^1]["replay"]!);
            Assert.DoesNotMatch("PLANTED|not the steps|for a secret|no stage", replay);
        }
    }

    [Fact]
    public Task No_file_of_a_failure_with_a_short_trace_has_a_secret() =>
        Spill(1, ["simulate", "--app", $"{Apps.Stories}#SpillsBriefly", .. Short]);

    [Fact]
    [Trait("Tier", "Weekly")]
    public Task Nor_has_one_of_a_test_method() => Spill(1, ["simulate", "--app", Apps.Stories, "--test=Spiller.Fails"]);

    [Theory]
    [InlineData("simulate", 3)]
    [InlineData("test", 2)]
    [Trait("Tier", "Weekly")]
    public async Task A_missing_setting_is_told_with_its_environment_and_its_line(string command, int exit) => Assert.Matches(
        @"\(Program.cs, line 28\)\. Its environment is Production, so it lacks Mail:.*add --env DOTNET_ENVIRONMENT=Development",
        await Spill(exit, [command, "--app", Apps.Stories, "--nodes=1", "--arg=setting"]));

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_missing_server_and_a_missing_table_are_told_with_their_switches()
    {
        string[] start = ["simulate", "--app", Apps.Stories, "--nodes=1", "--arg=database", "--threads=1"];
        Assert.Matches(@"\(Program.cs, line 21\)\..* add --store postgres\.", await _here.Lab(3, start));
        Assert.Matches(@"42P01.*\(Program.cs, line 21\)\..* with --sql FILE\.", await _here.Lab(3, [.. start, "--store=postgres"]));
    }

    public void Dispose() => _here.Dispose();

    /// <summary>Without the opening, which tells some steps a second time.</summary>
    private async Task<string> TraceOf(string description) =>
        (await _here.Lab(1, ["simulate", "--app", $"{Apps.Stories}#{description}", .. Short, "--threads=1"])).Split("Step by step:")[^1];

    /// <summary>Runs the lab with planted secrets, and searches all that it has written and printed.</summary>
    private async Task<string> Spill(int exit, string[] arguments)
    {
        var start = OwnProgram.StartInfo([.. arguments, .. Secrets, "--json", "--junit=runs.xml"]);
        start.Environment["INHERITED_TOKEN"] = "PLANTED-by-the-shell";
        using var home = new Workplace();
        home.Write("Microsoft/UserSecrets/actorlab-story-app/secrets.json", """{ "Motto": "PLANTED-by-the-user" }""");
        start.Environment["APPDATA"] = home.Folder;
        var output = await _here.Run(exit, start);
        var files = Directory.GetFiles(_here.Folder, "*", SearchOption.AllDirectories).ToDictionary(file => file, File.ReadAllText);
        string[] shared = ["report.html", "result.json", "runs.xml"];
        foreach (var name in exit == ExitCode.BadInput ? shared[..^1] : shared)
        {
            Assert.Contains(files, file => Path.GetFileName(file.Key) == name && file.Value.Contains("***", StringComparison.Ordinal));
        }

        var encoded = Convert.ToBase64String(Encoding.UTF8.GetBytes($"me:{Key}"))[20..32];
        files["the output"] = output;
        Assert.All(files, file => Assert.DoesNotMatch($"PLANT|made_up|{encoded}", file.Value));
        return output;
    }

    private class NothingAnswers : ClusterApp
    {
        public NothingAnswers()
        {
            Nodes<WebNodes.Program>(1);
            Operation("once", (node, _) => node.Send("GET", "/errands/once"));
        }
    }

    private sealed class OneRouteFails : NothingAnswers
    {
        public OneRouteFails() => Operation("read", (node, _) => node.Send("GET", "/stored/key"));
    }

    /// <summary>Always fails, so that there is a story. Its service refuses the first request.</summary>
    private sealed class Errands : ClusterApp
    {
        public Errands()
        {
            var requests = 0;
            Nodes<WebNodes.Program>(1);
            Service("post.example", _ => requests++ == 0 ? HttpStatusCode.ServiceUnavailable : HttpStatusCode.OK);
            Operation("errand", (_, _) => WebNodes.Errand.Run());
            Finally("it is wrong", (_, _) => Task.FromResult<string?>("It is."));
        }
    }
}
