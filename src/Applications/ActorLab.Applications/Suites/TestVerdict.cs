using System.Text.Json.Serialization;
using ActorLab.Checking;
using ActorLab.Controller;

namespace ActorLab.Applications;

public enum TestStatus
{
    Stable,
    Skipped,
    NotSimulated,
    Flaky,
    AlwaysFailing,
}

/// <summary>What all schedules of one test have shown. <c>--json</c> prints it.</summary>
/// <param name="Name">Unique in its project.</param>
/// <param name="Class">With its namespace.</param>
/// <param name="Status">Its row in the table.</param>
/// <param name="Sentence">Why it fails, was skipped or was not simulated. For a stable test, how much was judged.</param>
public sealed record TestVerdict(string Name, string Class, TestStatus Status, string Sentence)
{
    public int Schedules { get; init; }

    public int Failures { get; init; }

    /// <summary>Of a stable test: the longest stall that it passed at each step that was tried. Null if that was not measured.</summary>
    public double? SurvivesSeconds { get; init; }

    /// <summary>Of a flaky test: <c>order</c>, <c>slowness</c> or <c>chance</c>. Null if its failure was not shrunk.</summary>
    public string? Cause { get; init; }

    /// <summary>More lines on its failure.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>The run in which the failure happened again, in another process; null without a failure.</summary>
    [JsonIgnore]
    public TestRecord? Confirmed { get; init; }

    /// <summary>The folder of its report; null without a failure.</summary>
    public string? Folder => Confirmed?.Folder;

    /// <summary>The file for <c>lab replay</c>; null without a failure.</summary>
    public string? Replay => Confirmed?.Replay;

    /// <summary>Whether the file of known tests excuses it.</summary>
    public bool IsKnown { get; init; }

    /// <summary>The real time that it took.</summary>
    public double Seconds { get; init; }

    /// <summary>Null for a test that was skipped.</summary>
    public VerdictKind? Verdict => Status switch
    {
        TestStatus.Stable => VerdictKind.Holds,
        TestStatus.Skipped => null,
        TestStatus.NotSimulated => VerdictKind.Undecided,
        _ => VerdictKind.Violated,
    };

    /// <summary>What it adds to the verdict of the whole. A known flaky test has passed some schedules, as was expected of it.</summary>
    [JsonIgnore]
    public VerdictKind Counts => !IsKnown ? Verdict ?? VerdictKind.NotJudged
        : Status == TestStatus.Flaky ? VerdictKind.Holds
        : VerdictKind.NotJudged;
}
