using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>A scenario that runs. Its verdicts are null before the judge's first look.</summary>
public sealed record ScenarioFrame(
    string Name, IReadOnlyDictionary<string, int> Parameters, string Summary, string Legend, bool HasLeaders, Cached<PartFrame>[] Parts,
    VerdictFrame[]? Verdicts)
{
    /// <summary>Commands a second; null if it cannot have a steady load.</summary>
    public int? SuggestedRate { get; init; }

    public LoadStatus? Load { get; init; }

    public LoggedOperation[] Operations { get; init; } = [];

    public PeriodFrame[] Periods { get; init; } = [];

    /// <summary>Null for an application.</summary>
    public Cached<ScenarioTraits>? Traits { get; init; }

    /// <summary>Null where the roles' states are not known, or the page has asked for no figures.</summary>
    public JsonArray? Figures { get; init; }

    /// <summary>Null for an application, a program or a model without roles.</summary>
    public StageFrame? Stage { get; init; }

    /// <summary>Null while its time runs by itself.</summary>
    public TimeFrame? Time { get; init; }
}

/// <summary>What stays the same while a scenario runs.</summary>
/// <param name="Messages">All kinds, so that each has its symbol before it is first seen.</param>
/// <param name="Setting">See <see cref="LiveForm.Setting"/>.</param>
/// <param name="KeepsRealTime">Why it cannot be slowed down; null if it can.</param>
/// <param name="HasHighlights">Whether time can stop at one.</param>
/// <param name="LoadDelay">See <see cref="LiveForm.LoadDelay"/>, in milliseconds.</param>
public sealed record ScenarioTraits(
    string[] Messages, Cell? Setting = null, string? KeepsRealTime = null, bool HasHighlights = false, long LoadDelay = 0)
{
    public static ScenarioTraits Of(Scenario scenario) =>
        new([.. MessageNames.Of(scenario)], HasHighlights: scenario.Highlights is not null || scenario.Decision is not null);
}

/// <summary>A scenario on one node, as it was last seen there.</summary>
public sealed record PartFrame(string Node, string Caption, long? Leads, string? Trouble, RowFrame[] Rows)
{
    /// <summary>Null where the actors are not known.</summary>
    public ActorFrame[]? Actors { get; init; }

    /// <summary>How many messages a lab's node has sent since the last frame.</summary>
    public long Sent { get; init; }

    /// <summary>Some of those.</summary>
    public SampleFrame[] Messages { get; init; } = [];

    public Highlight[] Highlights { get; init; } = [];

    public LiveTally[] Tallies { get; init; } = [];

    public bool IsTraitor { get; init; }
}

/// <inheritdoc cref="StateRow"/>
public sealed record RowFrame(string Name, StateCell[] Cells, long? First, string? Note, bool ShouldAgree)
{
    private const int MaxText = 120;

    /// <summary>As much of a row as a page can show.</summary>
    public static RowFrame Of(StateRow row)
    {
        var cells = new StateCell[Math.Min(row.Cells.Count, StateRow.MaxCells)];
        for (var i = 0; i < cells.Length; i++)
        {
            var cell = row.Cells[i];
            cells[i] = cell with { Text = Short(cell.Text), Detail = Short(cell.Detail), Label = Short(cell.Label) };
        }

        var more = row.Cells.Count - cells.Length;
        return new(Short(row.Name), cells, row.First, more > 0 ? $"and {more} more" : Short(row.Note), row.ShouldAgree);
    }

    private static string Short(string? text) => SafeText.Shorten(text ?? "", MaxText);
}

/// <summary>A message to another node, and how many milliseconds before the frame it left. A program has no roles.</summary>
public sealed record SampleFrame(string To, string Name, bool IsLost, long Age, bool IsLie, string? FromRole, string? ToRole);

/// <summary>What is known of a property. Its verdict is <c>holds</c>, <c>broken</c>, <c>undecided</c> or <c>unchecked</c>.</summary>
public sealed record VerdictFrame(string Name, string Claim, string Verdict, string Sentence, long At, bool NeedsFreshStart = false)
{
    /// <summary>The start of the sentence, if that names an assumption which the run has broken. A lab leaves it null.</summary>
    public string? Headline { get; init; }

    /// <summary>What has happened and does not count against a property that holds. The page does not fold it away.</summary>
    public string? Caveat { get; init; }
}

/// <param name="Rate">Commands a second.</param>
/// <param name="Remark">Why some commands are not understood, or the totals of an application's requests.</param>
public sealed record LoadStatus(int Rate, string? Remark = null);

public sealed record LoggedOperation(long At, string Node, string Command, Outcome Outcome, string Answer, double Millis);

/// <summary>One point of the charts.</summary>
public sealed record PeriodFrame(long From, long To, CountsFrame Counts);

/// <summary>How operations ended. The times are the sum and the maximum over those that were answered.</summary>
public sealed record CountsFrame(long Answered, long Refused, long Unknown, double Millis, double MaxMillis);
