using System.Text.Json.Serialization;

namespace ActorLab.Checking;

/// <summary>
/// What the model checker, a simulated run, the check of a history or a whole command has concluded, from best to worst. A whole command
/// only ever holds, is violated or is undecided.
/// </summary>
public enum VerdictKind
{
    /// <summary>There was nothing to check: nothing happened that the property is about, or no finite run can decide it.</summary>
    [JsonStringEnumMemberName("notReached")]
    NotJudged,

    /// <summary>The property was not selected for checking.</summary>
    Skipped,

    /// <summary>The property holds in all that was explored or run.</summary>
    Holds,

    /// <summary>A <c>Sometimes</c> property was true in some state.</summary>
    Reached,

    /// <summary>A limit was reached first, or the evidence does not suffice.</summary>
    Undecided,

    /// <summary>A <c>Sometimes</c> property was true in no state of a complete exploration, or of one run.</summary>
    NeverReached,

    /// <summary>The property is false in some state, behaviour or history. Output and stored results call this <c>broken</c>.</summary>
    [JsonStringEnumMemberName("broken")]
    Violated,
}
