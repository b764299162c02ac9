namespace ActorLab.Checking;

/// <summary>Histories of transactions in files. docs/reference/judge-isolation.md describes the formats.</summary>
public static class TxnFile
{
    /// <param name="path">The file.</param>
    /// <param name="format">One of <see cref="HistoryText.Formats"/>.</param>
    /// <param name="packs">Whether it is only for the judge: see <see cref="FileHistory.Packed"/>.</param>
    /// <exception cref="FormatException">The file is missing or damaged.</exception>
    public static FileHistory Load(string path, string format = "auto", bool packs = true) =>
        Histories.Read(path, text => Read(ReadAhead.Of(HistoryText.Read(text, format, areTransactions: true)), packs));

    private static FileHistory Read(IEnumerable<HistoryLine> events, bool packs)
    {
        HistoryLine? first = null;
        var history = new HistoryReader(new TxnWords(), packed: packs ? new PackedTxns() : null).Read(WithInvocations());
        var (hasRealTime, hasProcesses) = (first?.Type == "invoke", first?.Process != HistoryLine.NoProcess);
        var remark = (hasRealTime, hasProcesses) switch
        {
            (true, true) => null,
            (true, false) => "The history names no processes, so each completion belongs to the invocation before it.",
            (false, true) => "The history has no invocations, so only the order within each process is known.",
            _ => "The history has neither invocations nor processes, so the order of its lines means nothing.",
        };
        return remark is null ? history : history with { HasRealTime = hasRealTime, HasProcesses = hasProcesses, Remarks = [.. history.Remarks, remark] };

        // Elle also accepts histories that consist of completions alone.
        IEnumerable<HistoryLine> WithInvocations()
        {
            foreach (var line in events.Where(line => !line.IsAside))
            {
                first ??= line;
                if ((line.Process == HistoryLine.NoProcess) != (first.Process == HistoryLine.NoProcess))
                {
                    throw new FormatException($"Line {line.Line}: only one of this event and that of line {first.Line} has a process: all have one, or none has.");
                }

                if (first.Type != "invoke")
                {
                    yield return line.Type == "invoke"
                        ? throw new FormatException($"Line {first.Line}: this transaction completes without having been invoked.")
                        : line with { Type = "invoke" };
                }

                yield return line;
            }
        }
    }
}
