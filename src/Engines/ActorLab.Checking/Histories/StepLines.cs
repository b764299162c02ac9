using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// The text form of PolySI, Plume and their kin: one step a line, <c>w(key,value,session,txn)</c> or <c>r(key,value,session,txn)</c>.
/// A transaction's steps need not be adjacent, and the number -1 marks the step of one that aborted. It has no times.
/// </summary>
internal static class StepLines
{
    private const string Aborted = "-1";

    private static readonly Edn.Map NoFields = new([]);

    /// <summary>One completion for each transaction, in the order of their first steps.</summary>
    /// <exception cref="FormatException">A sentence with the line.</exception>
    public static IEnumerable<HistoryLine> Read(TextWindow text, Atoms atoms)
    {
        var transactions = new List<(HistoryLine End, List<Edn> Steps)>();
        var places = new Dictionary<(string Session, string Txn), int>();
        while (text.LineLength() is var length and >= 0)
        {
            if (text.Bytes[..length].Trim("\t \r"u8) is { IsEmpty: false } line and not [(byte)'#', ..])
            {
                var (step, session, txn) = Parse(line, text.Line, atoms);
                if (txn == Aborted || !places.TryGetValue((session, txn), out var place))
                {
                    places[(session, txn)] = place = transactions.Count < HistoryReader.MostOperations ? transactions.Count : throw HistoryReader.TooMany(text.Line);
                    transactions.Add((new HistoryLine(text.Line, session, txn == Aborted ? "fail" : "ok", "txn", NoFields), []));
                }

                transactions[place].Steps.Add(step);
            }

            text.Skip(Math.Min(length + 1, text.Length));
        }

        return transactions.Select(one => one.End with { Value = new Edn.Vector([.. one.Steps]) });
    }

    private static (Edn Step, string Session, string Txn) Parse(ReadOnlySpan<byte> line, int number, Atoms atoms)
    {
        if (line is [(byte)'r' or (byte)'w', (byte)'(', .. var inner, (byte)')'] && inner.Count((byte)',') == 3)
        {
            var fields = new List<Edn>(4);
            foreach (var range in inner.Split((byte)','))
            {
                fields.AddRange(inner[range].Trim("\t "u8) is { IsEmpty: false } field ? [atoms.Of(field)] : []);
            }

            if (fields is [var key, var value, var session, var txn])
            {
                return (new Edn.Vector([atoms.Of(line[..1]), key, value]), session.Text!, txn.Text!);
            }
        }

        var shown = SafeText.Shorten(System.Text.Encoding.UTF8.GetString(line), 60);
        throw new FormatException($"Line {number}: a step is r(key,value,session,txn) or w(key,value,session,txn), not \"{shown}\".");
    }
}
