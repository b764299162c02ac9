using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>The console of a watched run.</summary>
public sealed class ConsoleTests
{
    private const string Success = """{"exit":0}""";
    private const string NoUsers = """{"users": "none"}""";

    public static TheoryData<string> Scenarios() => WatchingTests.Scenarios();

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void The_first_example_succeeds(string name)
    {
        var run = Quiet(name);
        if (name == "truetime")
        {
            run.Restore("@1000000"); // it refuses until its masters have answered
        }

        var example = run.Palettes.Palettes[0].Commands[0].Example;
        var reply = Answer(run, example, maxMoments: 10_000);
        Assert.True(reply is { IsWaiting: false, Failure: null }, $"{example}: {reply.Failure?.Message} {run.Now.Scene.Ending}");
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Tier", "CI")]
    public void No_example_makes_its_form_throw(string name)
    {
        foreach (var command in Quiet(name).Palettes.Palettes[0].Commands)
        {
            Reply? reply = null;
            var failure = Record.Exception(() => reply = Answer(Quiet(name), command.Example, maxMoments: 300)) ?? reply!.Failure;
            Assert.True(failure is null or BadInput or CommandFailed or FormatException, $"{command.Example}: {failure}");
        }
    }

    [Theory]
    [MemberData(nameof(BuiltSite.WatchedTopics), MemberType = typeof(BuiltSite))]
    [Trait("Tier", "CI")]
    public void Every_example_is_accepted_in_a_first_run(string name)
    {
        var setup = BuiltSite.FirstRunOf(name)["setup"]!;
        var refusals = new List<string>();

        // The examples of time, and message follow, need the number of a message. The page itself takes live spec.
        var palettes = Page.RunOf(setup).Palettes.Palettes.Where(palette => palette.Name != "time");
        foreach (var command in palettes.SelectMany(palette => palette.Commands).Where(one => one.Name is not ("follow" or "spec")))
        {
            var error = Record.Exception(() => Answer(Page.RunOf(setup), command.Example, maxMoments: 0));
            var needsOrder = command.Name == "reorder" && error?.Message.Contains("keep order", StringComparison.Ordinal) == true;
            if (error is not null && !needsOrder)
            {
                refusals.Add($"{command.Example}: {error.Message}");
            }
        }

        Assert.True(refusals.Count == 0, string.Join('\n', refusals));
    }

    [Theory]
    [InlineData("link duplicate", "link show", "duplicate")]
    [InlineData("link reorder", "link show", "reorder")]
    [InlineData("partition random --share 1", "partition show", "cut")]
    [InlineData("node pause n2", "node list", "paused")]
    [InlineData("node pause n2", "node resume n3", "is not paused")]
    [InlineData("clocks drift n2 200", "clocks skew n2 1s", "gains")]
    [InlineData("raft status", "live verdict raft", "Log Matching")]
    public void A_command_shows_what_an_earlier_one_did(string earlier, string line, string said) =>
        Assert.Contains(said, Answer(Page.Watch("raft").Type(earlier), line), StringComparison.Ordinal);

    [Fact]
    public void A_command_of_sharding_is_said_to_need_a_cluster() => Assert.Contains(
        "needs a cluster",
        Assert.Throws<BadInput>(() => Answer(Quiet("raft"), "cluster-sharding stats", maxMoments: 0)).Message, StringComparison.Ordinal);

    [Fact]
    public void Paxos_without_learners_does_not_claim_that_no_value_can_be_decided() => Assert.Equal(
        Question.NoDecision,
        Assert.ThrowsAny<Exception>(() => Page.Steer("paxos", """{"values": {"learners": 0}}""").Check(("values", true))).Message);

    [Fact]
    public void A_read_shows_what_was_written()
    {
        var page = Page.Watch("raft", NoUsers);
        Assert.Contains(Success, Answer(page, "raft put colour blue"), StringComparison.Ordinal);
        Assert.Contains("blue", Answer(page, "raft get colour"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_is_followed_from_its_client_to_its_answer_and_to_the_message_that_got_lost()
    {
        var page = Page.Watch("raft", NoUsers);
        Answer(page, "raft elect n1");
        Answer(page, "raft put size large --node n1");
        page.Until(settled => settled.Frame.Number("now") > 500_000).Type("node kill n3");
        Answer(page, "raft put colour blue --node n1");

        var number = Regex.Match(Answer(page, "message list colour --show requests"), @"ms\W+(\d+)").Groups[1];
        var followed = Answer(page.Do("step").Do("step").Do("step"), $"message follow {number}");
        Assert.Matches("n1/client is asked.*n1/server sends AppendEntries.*n1/client reports Completed", followed);
        Assert.Matches("does not reach n3/server.*and 1 got lost", followed);
        Assert.Contains(
            "no message 99999", Assert.ThrowsAny<Exception>(() => page.Type("message follow 99999")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_steered_run_lists_its_messages_and_shows_its_fields()
    {
        var page = Page.Steer("paxos").Do("step");
        Assert.Contains("sends Prepare", Answer(page, "message list Prepare"), StringComparison.Ordinal);
        Assert.Contains("and 0 got lost", Answer(page, "message follow 1003"), StringComparison.Ordinal);
        Assert.Matches("sends Promise[^\"]* to n./proposer", Answer(page.Type("time deliver 1003"), "message list n3/acceptor"));
        Assert.Contains("Promised", Answer(page, "actor fields acceptor"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_in_a_minority_waits_and_then_fails()
    {
        var page = Page.Watch("raft", NoUsers);
        Assert.Contains("n1 leads", Answer(page, "raft elect n1"), StringComparison.Ordinal);
        page.Type("partition isolate n1");
        Assert.DoesNotContain(Success, Answer(page, "raft put colour blue --timeout 500ms"), StringComparison.Ordinal);
        Assert.True(page.Frame.Number("now") >= 500_000);
    }

    [Fact]
    public void An_answer_belongs_to_its_branch()
    {
        var page = Page.Watch("raft", NoUsers).Type("raft put colour blue");
        var id = page.Frame["reply"]!.Text("id");
        Assert.Contains(Success, Await(page, id), StringComparison.Ordinal);
        Assert.Contains("crashed", Await(page.Do("go", ("to", 1)).Type("node restart n1"), id), StringComparison.Ordinal);
        Assert.Contains(Success, Await(page.Do("branch", ("number", 0)), id), StringComparison.Ordinal);
        Assert.Contains("went back", Await(page.Do("go", ("to", 0)), id), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("raft", "raft status", "follower")]
    [InlineData("raft", "help", "what it is for")]
    [InlineData("raft", "node kill --help", "nodes")]
    [InlineData("raft", "raft log n1", Success)]
    [InlineData("raft", "node list", "running")]
    [InlineData("raft", "partition show", "ok")]
    [InlineData("raft", "link show", Success)]
    [InlineData("raft", "actor fields n2/server", "CurrentTerm (on disk)")]
    [InlineData("raft", "message list", Success)]
    [InlineData("raft", "clocks show", "the bound is")]
    [InlineData("crdt", "crdt register show title", "(nothing)")]
    public void Reading_adds_no_move(string name, string line, string said)
    {
        var page = Page.Watch(name).Do("step").Do("step").Do("go", ("to", 0));
        var before = page.Play.ToJsonString();
        Assert.Contains(said, Answer(page, line), StringComparison.Ordinal);
        Assert.Equal(before, page.Play.ToJsonString());
    }

    [Fact]
    public void A_rule_holds_until_it_is_cleared()
    {
        var page = Page.Watch("raft", NoUsers).Type("link drop --message AppendEntries");
        Assert.DoesNotContain(Success, Answer(page, "raft put a 1 --timeout 1s"), StringComparison.Ordinal);
        Assert.Contains("l1 removed", Answer(page, "link clear"), StringComparison.Ordinal);
        Assert.Contains(Success, Answer(page, "raft put a 1"), StringComparison.Ordinal);
    }

    [Fact]
    public void An_element_spreads_to_the_other_replicas()
    {
        var page = Page.Watch("crdt", NoUsers);
        Assert.Contains("milk", Answer(page, "crdt set add cart milk"), StringComparison.Ordinal);
        Assert.DoesNotContain("milk", Answer(page, "crdt set show cart --node n2"), StringComparison.Ordinal);
        page.Until(now => Answer(now, "crdt set show cart --node n2").Contains("milk", StringComparison.Ordinal));
        Assert.Equal("crdt set add needs element: any text.", page.Ask("command", ("line", "crdt set add cart")).Text("error"));
    }

    [Fact]
    public void A_link_may_leave_out_the_node_of_an_operation()
    {
        const string move = "@0 stake deposit 100";
        Assert.Equal(1, Page.Watch("stake").Do("take", ("move", move)).Play.Count("at"));

        // The deposit goes to n1, which is a validator already.
        var run = Quiet("stake");
        run.Restore(move);
        var reply = Assert.Single(run.Now.Scene.Waiting.Concat(run.Now.Scene.Answered));
        while (reply.IsWaiting && run.Now.Number < 1_000 && run.TryNext())
        {
        }

        Assert.StartsWith("n1 has deposited before", reply.Failure?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Messages_that_wait_for_a_disk_are_in_the_scene()
    {
        var run = WatchedRun.Of(Page.Algorithms, Setup.Read(new JsonObject { ["name"] = "snapshot" }));
        run.Restore("@263150");
        Assert.Contains(run.Now.Scene.Flights, flight => flight.WaitsForDisk);
        Assert.Equal(4, run.Now.Scene.Flights.Count(flight => MessageNames.Of(flight.Message) == "Marker"));
        Assert.All(run.Branch, moment => Assert.Distinct(moment.Scene.Flights.Select(flight => flight.Id)));
    }

    private static WatchedRun Quiet(string name) => Page.RunOf(Page.With(NoUsers, ("name", name)));

    /// <summary>Makes no frames, which cost far more than the run.</summary>
    private static Reply Answer(WatchedRun run, string line, int maxMoments)
    {
        if (run.Read(line) is { } read)
        {
            return read;
        }

        run.Obey(line, 0);
        var reply = run.Now.Scene.Waiting.Concat(run.Now.Scene.Answered).Single();
        while (reply.IsWaiting && run.Now.Number < maxMoments && run.TryNext())
        {
        }

        return reply;
    }

    [Theory]
    [MemberData(nameof(CaptionTests.Families), MemberType = typeof(CaptionTests))]
    public void A_status_prints_no_record(string name) =>
        Assert.DoesNotMatch(@"[A-Z]\w* \{", Answer(Page.Watch(name).Do("step").Do("step"), $"{name} status"));

    private static string Answer(Page page, string line)
    {
        var reply = page.Type(line).Frame["reply"]!;
        return reply.TextOrNull("id") is { } id ? Await(page, id) : reply.ToJsonString();
    }

    private static string Await(Page page, string id)
    {
        while (page.Play["waiting"].Texts("").Contains(id))
        {
            var at = page.Play.Count("at");
            Assert.NotEqual(at, page.Do("step").Play.Count("at"));
        }

        return page.Ask("reply", ("id", id)).ToJsonString();
    }
}
