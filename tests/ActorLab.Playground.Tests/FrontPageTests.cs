using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>The topics of the front page, and the runs that they open.</summary>
public sealed class FrontPageTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private readonly JsonNode _gallery = BuiltSite.Json("gallery.json");

    [Theory]
    [InlineData("raft", "election timer expires: starts an election", "leads term 1", "is committed")]
    [InlineData("paxos", "n1/proposer is asked", "n2/proposer is asked", "is chosen")]
    [InlineData("chain", "mines block 1", "mines block 1", "mines block 2")]
    [InlineData("snapshot", @"#1: \d+ in accounts, [1-9] in flight")]
    [InlineData("generals", "lies to", "obeys")]
    [InlineData("multi-paxos", "leads ballot", "as chosen")]
    [InlineData("three-phase", "is prepared to commit", "decides to commit")]
    [InlineData("pbft", "answers its user")]
    [InlineData("termination", "detects the end")]
    [InlineData("lai-yang", "[1-9] in flight")]
    public void A_first_run_shows_its_idea_within_15_seconds(string algorithm, params string[] events) =>
        Assert.Matches(new Regex(string.Join(".*", events), RegexOptions.Singleline), string.Join('\n', FirstSteps(algorithm)));

    [Fact]
    public void Raft_opens_without_pre_votes_or_leases() =>
        Assert.DoesNotMatch("PreVote|thesis|lease", string.Join('\n', FirstSteps("raft")));

    [Fact]
    public void The_first_snapshot_is_the_one_that_catches_money() =>
        Assert.Matches("[1-9] in flight", FirstSteps("snapshot").First(step => step.Contains("in flight", StringComparison.Ordinal)));

    [Fact]
    public void Topics_follow_the_course_and_open_something_that_exists()
    {
        var topics = _gallery.List("chapters").SelectMany(chapter => chapter!.List("topics")).ToList();
        var playable = _gallery.List("algorithms").SelectMany(algorithm => algorithm!.List("scenarios")).Select(name => $"{name}")
            .Concat(_gallery.List("models").Select(model => model!.Text("name"))).ToList();

        Assert.All(topics, topic => Assert.Contains(topic!.Text("opens"), playable));
        Assert.Equal(
            _gallery.List("lessons").Select(lesson => lesson!.Text("name")),
            topics.SelectMany(topic => topic!["lessons"]?.AsArray() ?? []).Select(name => $"{name}").Distinct());
    }

    /// <summary>How long the page takes for a gap between two moments at normal speed, as <c>playback.js</c> has it.</summary>
    private static TimeSpan TimeFor(long gapMicros, List<JsonNode> turns)
    {
        var isRoutine = turns.Count > 0 && turns.TakeLast(4).All(turn => turn.Text("why").Length == 0 && !turn.Flag("isAsked"));
        var drawing = TimeSpan.FromMilliseconds(30);
        return drawing + TimeSpan.FromMilliseconds(Math.Min(0.7 * gapMicros, 1100) / (isRoutine ? 5 : 1));
    }

    private List<string> FirstSteps(string algorithm)
    {
        var page = new Page().Open(Openings.SetupOf(_gallery.List("algorithms").Single(entry => entry!.Text("name") == algorithm)!));
        var shown = new List<string>();
        var elapsed = TimeSpan.Zero;
        while (elapsed < Patience)
        {
            var steps = page.Scenario["time"]!.List("steps");
            shown.AddRange(steps.Select(step => $"{step!["label"]} {step["turn"]!["what"]}: {step["turn"]!["why"]}"));
            if (page.Play.Number("nextDue") is not { } due)
            {
                break;
            }

            elapsed += TimeFor(due - page.Frame.Number("now")!.Value, [.. steps.Select(step => step!["turn"]!)]);
            page.Do("next");
        }

        return [.. shown.Distinct()];
    }
}
