using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A verdict on the history of a run, with what a report needs besides.</summary>
/// <param name="Verdict">Its indexes fit both the history that was given and <paramref name="History"/>.</param>
/// <param name="History">
/// The same operations, in the judge's terms: a quorum's commands as those of a store, statements as transactions.
/// </param>
/// <param name="Words">
/// What follows <c>lab judge</c> to judge it again, such as <c>set --strict yes</c>; null if its commands have no file format.
/// </param>
/// <param name="Picture">The operations around the failure, or the cycle. Empty unless the history is broken.</param>
public sealed record Examined(HistoryVerdict Verdict, History History, string? Words, ReportPart Picture)
{
    /// <exception cref="UnjudgeableHistory">A value does not have the shape that its function needs.</exception>
    public static Examined By(PlainJudge judge, History history, PlainOptions? options = null)
    {
        var verdict = judge.Explain(history, options);
        string?[] words =
        [
            judge.Name,
            options?.Strict is { } isStrict ? $"--strict {(isStrict ? "yes" : "no")}" : null,
            options?.Total is { } total ? $"--total {total}" : null,
            options?.AllowsNegative == true ? "--allow-negative" : null,
        ];
        return new Examined(
            verdict, history, string.Join(' ', words.OfType<string>()), PlainPage.Proof(new FileHistory(history, []), verdict));
    }

    /// <summary>Writes the history so that <c>lab judge FILE</c> judges it in the same way.</summary>
    /// <exception cref="CommandFailed">The file cannot be written.</exception>
    public void Save(string path) => HistoryFile.Save(path, History, Words);
}
