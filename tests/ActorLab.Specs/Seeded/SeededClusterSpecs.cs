using System.Text.RegularExpressions;
using System.Xml.Linq;
using ActorLab.Agent;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary><c>lab simulate --app</c> with whole clusters. The bare program runs in every <c>dotnet test</c>.</summary>
[Trait("Tier", "Weekly")]
public sealed class SeededClusterSpecs : IDisposable
{
    private readonly Workplace _here = new();

    /// <summary>These have each kind of storm and each strategy.</summary>
    [Fact]
    public async Task Five_storms_take_the_same_steps_backwards_in_another_process() => Assert.Matches(
        "(?s)runs that held +5 of 5.*equal trace hashes in both processes +5 of 5",
        await _here.Lab(0, "bench", "seeded", "--app", Apps.Example("shop.cs"), "--runs", "5"));

    [Fact]
    public async Task A_lost_write_is_shrunk_told_and_replayed()
    {
        var output = await _here.Lab(
            1, "simulate", "--app", Apps.Example("shop.cs"), "--env", "MISTAKE=ReplyBeforePersist", "--faults", "crash.write=5s",
            "--time", "10s", "--runs", "20", "--threads", "1", "--shrink-time", "3m", "--env", "API_TOKEN=hush-hush",
            "--json", "--junit", "runs.xml");
        Assert.Matches("(?s)Shrunk from .* to 1 fault and [12] operations?:.*asks add .*: acknowledged.*killed before a write", output);
        Assert.Single(XDocument.Load(Path.Combine(_here.Folder, "runs.xml")).Descendants("failure"));

        var file = (string)Workplace.RunsIn(output)[^1]["replay"]!;
        var report = await File.ReadAllTextAsync(Path.Combine(Path.GetDirectoryName(file)!, "report.html"));
        Assert.Contains("The run on the stage", report, StringComparison.Ordinal);
        Assert.Matches(@"(?s)What happened.*answers Done \(Basket.cs:41\).*it was never stored.*recovers no events", report);
        Assert.Matches(@"(?s)&gt; +41 +Sender.Tell\(new Done\(\)\);.*space-time diagram.*Promise", report);
        Assert.DoesNotContain("hush-hush", report, StringComparison.Ordinal);

        var prompt = await _here.Typing("step 1000\nactor fields Basket\nback\ncluster show\n", 3, "replay", file, "--prompt");
        Assert.DoesNotContain("not those of the file", prompt, StringComparison.Ordinal);
        Assert.Matches(@"(?s)Basket.cs:41.*Basket \S+ +items +\[.*n3 .* Up ", prompt);

        // A message is not in the record before its time, and keeps its number from one replay to the next.
        var listed = await _here.Typing("message list Add\nstep 1000\nmessage list Add --show requests\n", 3, "replay", file, "--prompt");
        var number = Regex.Match(listed, @"(?s)No message matches.* (\d+) +n\d's code asks the baskets region").Groups[1].Value;
        var followed = await _here.Typing($"step 1000\nmessage follow {number}\n", 3, "replay", file, "--prompt");
        Assert.Matches("(?s)hands “Add .* on to .*“persist Added .* is lost: it was never stored.*Answered .*“Done”", followed);
    }

    [Fact]
    public async Task A_bare_program_without_a_host_is_judged_and_a_replay_stops_where_it_is_told()
    {
        var autoDown = "akka.cluster.downing-provider-class=\"Akka.Cluster.AutoDowning, Akka.Cluster\"";
        var output = await _here.Lab(
            1, "simulate", "--app", Apps.Plain, "--settings", autoDown, "--settings", "akka.cluster.auto-down-unreachable-after=2s",
            "--faults", "partition.isolate=5s", "--runs", "20", "--shrink-time", "0", "--threads", "1", "--json");
        var failed = Workplace.RunsIn(output)[^1];
        Assert.Matches("One Instance|Whole Cluster", (string)failed["failure"]!);
        Assert.Matches(
            "Stopped at 0.5 s, after step .* n1 sees n1 Up, n2 Up, n3 Up",
            await _here.Lab(3, "replay", (string)failed["replay"]!, "--until", "500ms"));
    }

    [Fact]
    public async Task From_xunit_each_node_has_its_own_clock()
    {
        (await LabTest.Simulate<Clocks>("--faults", "stop,pause", "--runs", "3", "--threads", "1")).RequireHolds();
        var skewed = await LabTest.Simulate<Clocks>("--faults", "clock=1h", "--shrink-time", "0");
        Assert.Equal("Clocks agree", skewed.Failure);
    }

    [Theory]
    [InlineData("--faults", "disk", "cannot strike disk")]
    [InlineData("--faults", "clock=soon", "is not a time")]
    [InlineData("--faults", "service.down", "needs a service")]
    [InlineData("--stall", "long", "needs a time from 0")]
    [InlineData("--upgrade-from", "nowhere", "There is no nowhere")]
    [InlineData("--quiet", "1s", "does not apply to an application")]
    public async Task Bad_input_gets_a_sentence(string name, string value, string sentence) =>
        Assert.Contains(sentence, await _here.Lab(2, "simulate", "--app", Apps.Plain, name, value), StringComparison.Ordinal);

    public void Dispose() => _here.Dispose();

    private sealed class Clocks : ClusterApp
    {
        public Clocks()
        {
            Nodes<PlainApp.Program>(3);
            Operation("skew", (_, _) => Task.FromResult(Math.Round(
                (DateTime.UtcNow - DateTime.UnixEpoch - TimeSpan.FromMilliseconds(Environment.TickCount64)).TotalSeconds)));
            Finally("Clocks agree", (node, calls) => Task.FromResult(
                calls.Where(call => call.IsAcknowledged).DistinctBy(call => $"{call.Reply}").Count() > 1
                    ? $"{node.Name} has seen several."
                    : null));
        }
    }
}
