using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>Where a run in the browser is, its branches, and what can happen next.</summary>
public sealed record PlayFrame(int At, int Length, string Name, int Branch, string[] Branches, SavedFrame Saved)
{
    /// <summary>Why the run cannot go on.</summary>
    public string? Ending { get; init; }

    /// <summary>Of a program that has ended by itself, without a crash; else null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>How far a program is whose actors have had no rest for many messages; null at other times.</summary>
    public string? Progress { get; init; }

    public long? NextDue { get; init; }

    /// <summary>The command that comes next on this branch.</summary>
    public string? NextCommand { get; init; }

    /// <summary>The ids of the commands that wait for their answers.</summary>
    public string[] Waiting { get; init; } = [];

    public VariableFrame[] Variables { get; init; } = [];

    /// <summary>The source that ran in the last turn.</summary>
    public SourceLine[] Lines { get; init; } = [];

    /// <summary>Null unless the reader steers.</summary>
    public OfferFrame[]? Offers { get; init; }

    public int MoreOffers { get; init; }
}

/// <summary>A run as a link or the browser's storage keeps it. Its JSON is a released format.</summary>
public sealed record SavedFrame(Cached<JsonObject> Setup, string[][] Branches, int Branch, int? At);

/// <summary>A variable of a model that has no roles.</summary>
public sealed record VariableFrame(string Name, string Value, bool HasChanged);

/// <summary>A line of a file, whose path starts at its project's folder.</summary>
public sealed record SourceLine(string File, int Number);

/// <summary>A possible step. The page shows offers that are about the same message, timer or node together.</summary>
public sealed record OfferFrame(string Move, string Kind, string About, ToldTurn Turn)
{
    /// <summary>The label of its button on the stage, if it is a start, a timer or an operation.</summary>
    public string? Prompt { get; init; }

    /// <summary>The id of the message that it is about.</summary>
    public long? Flight { get; init; }
}

/// <summary>A command's outputs, as a lab sends them. While it waits, it has an id by which the page asks again.</summary>
public sealed record ReplyFrame(JsonObject[] Outputs, string? Id = null);

/// <summary>What does not change during a run: the settings that the page offers, and the console's commands.</summary>
public sealed record AboutFrame(
    string Summary, string Paper, bool HasRoles, bool Decides, string? GivesUp, string[] Variants, BudgetFrame? Faults,
    SettingFrame[] Parameters, PaletteFrame[] Palettes);

/// <summary>How many faults the checker allows a scenario.</summary>
public sealed record BudgetFrame(int Crashes, int Drops, int Duplicates);

public sealed record SettingFrame(string Name, string Summary, int Usual, int Min, int Max, bool IsSwitch);

public sealed record PaletteFrame(string Name, CommandFrame[] Commands);

public sealed record CommandFrame(string Name, string Description, string? Example, ParameterFrame[] Parameters);

public sealed record ParameterFrame(
    string Name, string Description, string Kind, bool Positional, bool Mandatory, bool MayBeEmpty, string[] Allowed, double? Minimum,
    double? Maximum);
