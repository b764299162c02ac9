using ActorLab.Algorithms.PingPong;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Tests.Released;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>Files of runs show what was recorded if the roles now take other steps.</summary>
public sealed class StoryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_counterexample_of_another_version_shows_its_story_and_keeps_its_exit_code()
    {
        var (file, page) = (Path.Combine(_folder, "a.json"), Path.Combine(_folder, "a.html"));
        Assert.Equal(1, (await Said.By("check", "increment", "--out", file)).Exit);
        Change(file, AlgorithmIndex.Known.CheckerBuild, "another");
        var (exit, same, _) = await Said.By("replay", file);
        Assert.Equal(1, exit);
        Assert.DoesNotContain("This version", same, StringComparison.Ordinal);

        Change(file, "thread t1: read", "thread t1: peek"); // as if the step had another name now
        var (code, text, _) = await Said.By("replay", file);
        Assert.Equal(1, code);
        Assert.Contains("This version can no longer replay the file: step 1 was \"thread t1: peek\" and is \"thread t1: read\" now.", text, StringComparison.Ordinal);
        Assert.Contains("increment: fin is violated.", text, StringComparison.Ordinal);
        Assert.Contains("  2 thread t2: read", text, StringComparison.Ordinal);
        Assert.Contains("x: 0 -> 1", text, StringComparison.Ordinal);
        Assert.Equal(1, (await Said.By("replay", file, "--html", page)).Exit);
        Assert.Contains("fin is violated", await File.ReadAllTextAsync(page), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_run_is_replayed_by_any_build_that_takes_its_turns_and_else_shows_its_story()
    {
        var file = Path.Combine(_folder, "a.json");
        string[] simulate = ["simulate", "raft:forgets-its-vote", "--set", "prevote=0", "hurry=1", "--seed", "5", "--time", "10s", "--faults", "all", "--out", file];
        Assert.Equal(1, (await Said.By(simulate)).Exit);
        var kept = SimulationFile.Load(file);
        Change(file, AlgorithmIndex.Known.SimulatorBuild, "another");
        Assert.Contains("the same as in the file", (await Said.By("replay", file)).Text, StringComparison.Ordinal);

        Change(file, kept.TraceHash, new string('0', 32)); // the same turns, written otherwise
        Assert.Contains("this version writes states or texts differently", (await Said.By("replay", file)).Text, StringComparison.Ordinal);

        Change(file, $"\"turns\": {kept.Turns}", "\"turns\": 7");
        var (exit, text, _) = await Said.By("replay", file);
        Assert.Equal(1, exit);
        Assert.Contains("This version can no longer replay the file: it violates Election Safety in 7 turns", text, StringComparison.Ordinal);
        Assert.Contains("receives RequestVote { Term = ", text, StringComparison.Ordinal);
        Assert.Contains("Disk.VotedFor: ", text, StringComparison.Ordinal);
        Assert.Contains("leads term ", text, StringComparison.Ordinal);
    }

    /// <summary>A scenario without disks, started on nodes that ran before: no turn is missing.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_recording_that_began_late_is_replayed_and_a_version_with_other_turns_shows_its_story()
    {
        var files = Record("another");
        var (exit, text, _) = await Said.By(["replay", .. files]);
        Assert.True(exit == 0, text);
        Assert.Contains("2 turns came out the same, state for state.", text, StringComparison.Ordinal);
        Assert.DoesNotContain("had run before", text, StringComparison.Ordinal);
        Assert.Matches("Delta Within One +not checked", text); // two starts test nothing

        var story = new RecordingReplay(AlgorithmIndex.Recorded).StoryFrom([.. files.Select(RecordingFile.Load)], default)!;
        files = Record("another", sent: 2);
        text = (await Said.By(["replay", .. files])).Text;
        Assert.Contains("This version can no longer replay the whole recording: turn 1 of n1/pinger", text, StringComparison.Ordinal);
        Assert.Contains("Of the 2 turns and 0 operations that were recorded", text, StringComparison.Ordinal);

        Cluster.RecordingTail.Append(files[0], story);
        (exit, text, _) = await Said.By(["replay", .. files]);
        Assert.Equal(0, exit);
        Assert.Contains("This is what was recorded:", text, StringComparison.Ordinal);
        Assert.Matches("Delta Within One +not checked", text); // two starts test nothing
        Assert.Contains("sends Ping { Value = 0 } to n2/ponger", text, StringComparison.Ordinal);
    }

    /// <summary>The client on n3 read what one on n1 had written.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_history_that_lacks_the_writes_of_other_nodes_is_not_judged()
    {
        var file = Path.Combine(Architecture.Repository.Root, "tests", "released", "files", "recording", "n3", "raft.recording.jsonl");
        var (exit, text, _) = await Said.By("replay", file);
        Assert.Contains("Linearizability is not checked: The recording is incomplete", text, StringComparison.Ordinal);
        Assert.Equal(3, exit);
    }

    [Fact]
    public void A_story_is_of_bounded_size()
    {
        var events = new PictureBuilder();
        for (var i = 0; i < KeptStory.MaxEvents + 500; i++)
        {
            events.Add(i, TraceKind.Note, PingPongScenario.Pinger, new string('x', 5_000), cause: i - 1);
        }

        var picture = new Picture
        {
            Title = "long",
            Source = PictureSource.Simulator,
            Events = events.Events(),
            Violation = new PictureViolation("p", "c", "r", KeptStory.MaxEvents + 99),
        };
        var story = KeptStory.Of(1, picture, _ => { });
        var read = KeptStory.PictureOf(story, "a file");
        Assert.Equal(KeptStory.MaxEvents, read.Events.Count);
        Assert.Equal(KeptStory.MaxEvents - 1, read.Violation!.Event);
        Assert.True(story.Picture.Length < 1 << 20, $"{story.Picture.Length} bytes");
        Assert.Contains("10,000 of its 10,500 events are kept", Assert.Single(read.Remarks), StringComparison.Ordinal);
    }

    [Fact]
    public void A_story_without_events_keeps_its_words_and_remarks()
    {
        var picture = new Picture { Title = "words", Source = PictureSource.Cluster, Events = [], Remarks = ["no events"] };
        var story = KeptStory.Of(0, picture, renderer => renderer.Show(new Output.Line(["all is well"])));
        Assert.Equal(["all is well"], story.Words);
        Assert.Equal("no events", Assert.Single(KeptStory.PictureOf(story, "a file").Remarks));
    }

    private static void Change(string file, string from, string to)
    {
        var text = File.ReadAllText(file);
        Assert.Contains(from, text, StringComparison.Ordinal);
        File.WriteAllText(file, text.Replace(from, to, StringComparison.Ordinal));
    }

    /// <summary>The boots of both players, as nodes write them that were already running.</summary>
    private string[] Record(string build, int sent = 1)
    {
        var scenario = PingPongScenario.Family.With();
        return [.. scenario.Placements.Select(placement =>
        {
            var where = placement.Address;
            var step = placement.Role.Boot(placement.Role.EmptyDisk, new TurnContext(where, null!, () => default));
            var sends = step.Effects.Count(effect => effect is Effect.Send) * sent;
            var path = Path.Combine(_folder, $"{where.Node}.jsonl");
            File.WriteAllBytes(
                path,
                [
                    .. RecordingFormat.Write(new RecordedLine.Start(
                        1, RecordingFormat.Version, build, "check:ping-pong", new Dictionary<string, int>(), new Dictionary<string, string>(), ["n1", "n2"], where.Node.Name)
                    { Line = 1 }),
                    .. RecordingFormat.Write(new RecordedLine.Turn(
                        2, $"{where}", 3, 1, TurnInput.Boot, null, 0, placement.Role.WriteDisk(placement.Role.EmptyDisk), null, null, null,
                        sends == 0 ? null : [.. Enumerable.Range(1, sends).Select(i => (long)i)], RecordingFormat.TextOf(Canonical.Fingerprint(step.State)), null)
                    { Line = 2 }),
                    .. RecordingFormat.Write(new RecordedLine.End(3, null) { Line = 3 }),
                ]);
            return path;
        })];
    }
}
