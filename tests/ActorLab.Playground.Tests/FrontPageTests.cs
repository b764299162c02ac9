using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>The topics of the front page, and the runs that they open.</summary>
public sealed class FrontPageTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>By scenario, patterns for the captions that show its idea, in their order.</summary>
    private static readonly Dictionary<string, string[]> Ideas = new()
    {
        ["raft"] = ["election timer expires: starts an election", "leads term 1", "is committed"],
        ["paxos"] = ["propose blue", "blue is chosen", "propose red", "n3/acceptor gets Accept.*blue"],
        ["chain"] = ["mines block 1", "mines block 1", "mines block 2"],
        ["snapshot"] = [@"#1: \d+ in accounts, [1-9] in flight"],
        ["generals"] = ["lies to", "obeys"],
        ["multi-paxos"] = ["leads ballot", "as chosen"],
        ["three-phase"] = ["is prepared to commit", "decides to commit"],
        ["pbft"] = ["answers its user"],
        ["termination"] = ["detects the end"],
        ["lai-yang"] = ["[1-9] in flight"],
        ["web"] = ["forwards to n2", "node kill n2", "retries on", "after 1 retry"],
        ["tx"] = ["has prepared", "decides to commit", "answers its user: committed"],
        ["lamport"] = ["stamped 1; its clock is now 2", "enters the critical section"],
        ["first-come"] = ["decides", "node kill n1(?!.*decides)"],
        ["quorum"] = ["isolate n3", "is on n1, n2", "No quorum", "partition heal", "answers its user: blue"],
        ["crdt"] = ["add cart bread", "add cart eggs", "(its set is .bread, eggs.*){3}"],
        ["commit"] = ["votes Yes", "node kill n1", "can only ask and wait"],
        ["lying-raft"] = ["leads term 1", "lies to", "first violation"],
        ["stake"] = ["as justified", "finalizes 1"],
        ["double-spend"] = ["confirmations 2", "the attacker gave up"],
        ["truetime"] = ["outvotes the master", "±"],
        ["commit-wait"] = ["is asked: commit", "wait timer expires: answers its user: committed at"],
        ["hybrid"] = ["sent at .([0-9.]+) ms, 0., received by n2 at .\\1 ms, 1"],
        ["two-generals"] = ["acknowledgement 1", "the commander attacks", "stays in camp"],
        ["broadcasts"] = ["send answer", "n3/process gets Data from n2: holds back", "delivers .question. .n1#1.; delivers .answer"],
        ["king"] = ["its value is 0", "(decides 0.*){3}"],
        ["shared-coin"] = ["(the shared coin shows 0.*){4}"],
        ["primary-backup"] = ["node kill n1", "takes n1 for dead", "arbiter gets Claim", "n2 is primary"],
        ["chain-replication"] = ["n1/server gets Request", "n2/server gets Update", "n3/server gets Update", "Reply from n3"],
        ["sessions"] = ["put x blue", "n2 is behind the session", "answers its user: blue"],
        ["spanner"] = ["g2 gets Mail", "has prepared", "commit-wait", "answers its user: committed"],
        ["ben-or"] = ["of round 2", "decides"],
        ["mutex"] = ["defers its reply", "enters the critical section", "enters the critical section"],
        ["lease"] = ["n3 holds the lock with token 2", "has rejected token 1 of n2"],
        ["rotating-coordinator"] = ["suspicion timer expires", "is in round 2", "decides"],
        ["wait-for-all"] = ["^(?!.*decides)", "has . from n1"],
        ["tickets"] = ["gives a to n1", "starts dispenser:a", "answers its user: 1"],
        ["ping-pong"] = ["gets Ping", "gets Pong", "has counted to 2"],
    };

    private readonly JsonNode _gallery = BuiltSite.Gallery();

    [Theory]
    [MemberData(nameof(BuiltSite.WatchedTopics), MemberType = typeof(BuiltSite))]
    public void A_first_run_shows_its_idea_within_15_seconds(string scenario)
    {
        var idea = string.Join(".*", Assert.Contains(scenario, Ideas));
        var captions = string.Join('\n', FirstSteps(scenario));
        Assert.True(Regex.IsMatch(captions, idea, RegexOptions.Singleline), $"{idea} is not in:\n{captions}");
    }

    [Theory]
    [MemberData(nameof(BuiltSite.WatchedTopics), MemberType = typeof(BuiltSite))]
    public void A_first_run_has_at_most_twelve_actors(string scenario) =>
        Assert.InRange(FirstRun(scenario).Scenario.List("parts").Sum(part => part!.List("actors").Count), 2, 12);

    [Fact]
    public void Raft_opens_without_pre_votes_leases_or_sessions()
    {
        Assert.DoesNotMatch("PreVote|thesis|lease|[Ss]ession", string.Join('\n', FirstSteps("raft")));
        var led = FirstRun("raft").Until(page => page.Frame.Number("now") > 200_000);
        Assert.DoesNotContain("\"lease\"", led.Scenario.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_snapshot_is_the_one_that_catches_money() =>
        Assert.Matches("[1-9] in flight", FirstSteps("snapshot").First(step => step.Contains("in flight", StringComparison.Ordinal)));

    [Fact]
    public void Topics_follow_the_course_and_open_something_that_exists()
    {
        var topics = _gallery.List("chapters").SelectMany(chapter => chapter!.List("topics")).ToList();
        var akka = _gallery.List("paths").Single(path => path!.Text("name") == "akka");
        var playable = _gallery.List("algorithms").SelectMany(algorithm => algorithm!.List("scenarios")).Select(name => $"{name}")
            .Concat(_gallery.List("models").Select(model => model!.Text("name"))).ToList();

        Assert.All(topics, topic => Assert.Contains(topic!.Text("opens"), playable));
        var ofTopics = topics.Append(akka).SelectMany(topic => topic!["lessons"]?.AsArray() ?? []).Select(name => $"{name}").ToList();

        // The lessons on programs end the course, and belong to earlier topics.
        var onPrograms = Workbench.ProgramCourse.Lessons.Select(lesson => lesson.Name).ToList();
        Assert.Empty(onPrograms.Except(ofTopics));
        Assert.Equal(_gallery.List("lessons").Select(lesson => lesson!.Text("name")), ofTopics.Except(onPrograms).Concat(onPrograms));
    }

    /// <summary>How long the page takes for a gap between two moments at normal speed, as <c>playback.js</c> has it.</summary>
    private static TimeSpan TimeFor(long gapMicros, List<JsonNode> turns)
    {
        var isRoutine = turns.Count > 0 && turns.TakeLast(4).All(turn => turn.Text("why").Length == 0 && !turn.Flag("isAsked"));
        var drawing = TimeSpan.FromMilliseconds(30);
        return drawing + TimeSpan.FromMilliseconds(Math.Min(0.7 * gapMicros, 1100) / (isRoutine ? 5 : 1));
    }

    private static Page FirstRun(string scenario) => new Page().Do("open", ("saved", BuiltSite.FirstRunOf(scenario)));

    private static string CaptionOf(JsonNode? step) => $"{step!["label"]} {step["turn"]!["what"]}: {step["turn"]!["why"]}";

    /// <summary>The captions that a reader sees appear, and the run's ending. Steps before the first picture do not count.</summary>
    private static List<string> FirstSteps(string scenario)
    {
        var page = FirstRun(scenario);
        var earlier = page.Scenario["time"]!.List("steps").Select(CaptionOf).ToList();
        var shown = new List<string>();
        var elapsed = TimeSpan.Zero;
        while (elapsed < Patience)
        {
            var steps = page.Scenario["time"]!.List("steps");
            shown.AddRange(steps.Select(CaptionOf).Append(page.Ending ?? ""));
            if (page.Play.Number("nextDue") is not { } due)
            {
                break;
            }

            elapsed += TimeFor(due - page.Frame.Number("now")!.Value, [.. steps.Select(step => step!["turn"]!)]);
            page.Do("next");
        }

        return [.. shown.Except(earlier)];
    }
}
