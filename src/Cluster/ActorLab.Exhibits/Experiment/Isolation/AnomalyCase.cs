using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>One statement of one session. Sessions are numbered from 1.</summary>
internal sealed record CaseStep(int Session, string Verb, string? Key = null, string? Value = null)
{
    public bool Ends => Verb is "commit" or "abort";

    public override string ToString() => $"{Verb} {Key} {Value}".TrimEnd();
}

/// <summary>A schedule that shows an anomaly if the database lets it. The cases follow the columns of Kleppmann's Hermitage.</summary>
/// <param name="Name">For <c>--case</c>.</param>
/// <param name="Code">Its name in the literature.</param>
/// <param name="Script">Steps, each after the number of its session.</param>
/// <param name="Occurred">Whether the anomaly happened.</param>
internal sealed record AnomalyCase(string Name, string Code, string Script, Func<PlayedCase, bool> Occurred)
{
    /// <summary>The rows before each case; null for those that some cases insert.</summary>
    public static Map<string, string?> Initial { get; } = Map.Of<string, string?>(("alice", "10"), ("bob", null), ("yan", null), ("zoe", "20"));

    public static Seq<AnomalyCase> All { get; } =
    [
        new(
            "dirty-write", "G0", "1 write alice 11; 2 write alice 12; 2 write zoe 22; 1 write zoe 21; 1 commit; 2 commit",
            play => (play.Final.Find("alice"), play.Final.Find("zoe")) is ("12", "21") or ("11", "22")),
        new("aborted-read", "G1a", "1 write alice 101; 2 read alice; 1 abort; 2 read alice; 2 commit", play => play.Saw(2, "101")),
        new("intermediate-read", "G1b", "1 write alice 101; 2 read alice; 1 write alice 11; 1 commit; 2 read alice; 2 commit", play => play.Saw(2, "101")),
        new("circular-flow", "G1c", "1 write alice 11; 2 write zoe 22; 1 read zoe; 2 read alice; 1 commit; 2 commit", play => play.Saw(1, "22") && play.Saw(2, "11")),
        new(
            "vanishing", "OTV", "1 write alice 11; 1 write zoe 19; 2 write alice 12; 1 commit; 3 scan; 2 write zoe 18; 3 scan; 2 commit; 3 scan; 3 commit",
            play => play.Saw(3, "12", "19")),
        new("phantom", "PMP", "1 scan; 2 write bob 30; 2 commit; 1 scan; 1 commit", play => play.Saw(1, "30")),
        new("lost-update", "P4", "1 read alice; 2 read alice; 1 write alice 11; 2 write alice 12; 1 commit; 2 commit", play => play.AllCommitted),
        new("read-skew", "G-single", "1 read alice; 2 scan; 2 write alice 12; 2 write zoe 18; 2 commit; 1 read zoe; 1 commit", play => play.Saw(1, "18")),
        new(
            "write-skew", "G2-item", "1 read alice; 1 read zoe; 2 read alice; 2 read zoe; 1 write alice 11; 2 write zoe 21; 1 commit; 2 commit",
            play => play.AllCommitted),
        new("phantom-skew", "G2", "1 scan; 2 scan; 1 write bob 30; 2 write yan 42; 1 commit; 2 commit", play => play.AllCommitted),
        new(
            "read-only-skew", "G2", "1 scan; 2 write zoe 25; 2 commit; 3 scan; 3 commit; 1 write alice 0; 1 commit",
            play => play.AllCommitted && play.Saw(3, "10", "25")),
    ];

    public IEnumerable<CaseStep> Steps =>
        Script.Split("; ").Select(step => step.Split(' ')).Select(words => new CaseStep(words[0][0] - '0', words[1], words.ElementAtOrDefault(2), words.ElementAtOrDefault(3)));
}

/// <summary>A step ended, with the rows that it read or with the reason for an abort; or it began to wait.</summary>
internal sealed record StepEvent(CaseStep Step, Map<string, string> Rows = default, string? Refusal = null, int? WaitsFor = null)
{
    public bool Succeeded => Refusal is null && WaitsFor is null;
}

internal sealed record PlayedCase(AnomalyCase Case, string Level, Seq<StepEvent> Events, Map<string, string> Final, TimeSpan Took)
{
    public const string Anomaly = "ANOMALY";

    public IEnumerable<int> Sessions => Events.Select(one => one.Step.Session).ToSet();

    public bool AllCommitted => Sessions.All(Committed);

    /// <summary>The anomaly, or the most that it cost to prevent it.</summary>
    public string Outcome => Case.Occurred(this) ? Anomaly
        : Events.Any(one => one.Refusal is not null) ? "abort"
        : Events.Any(one => one.WaitsFor is not null) ? "wait"
        : "ok";

    public bool Committed(int session) => Events.Any(one => one.Succeeded && one.Step == new CaseStep(session, "commit"));

    /// <summary>Whether one read of the session returned all of these values.</summary>
    public bool Saw(int session, params string[] values) => Events.Any(one => one.Step.Session == session && values.All(one.Rows.Values.Contains));
}
