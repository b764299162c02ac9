using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Reads the histories that Jepsen, Maelstrom and the lab write: docs/reference/judge-linearizability.md has the formats. The times of the operations keep the
/// order
/// of their events in the file.
/// </summary>
public static class Histories
{
    private const long MaxBytes = 512L << 20;

    /// <summary>Reads a history of registers, keys, locks or queues, for <see cref="LinearizabilityChecker"/>.</summary>
    /// <param name="path">The file.</param>
    /// <param name="model">One of <see cref="HistoryModel.Textbook"/>. It says what the functions in the file mean.</param>
    /// <exception cref="FormatException">The file is missing, empty or damaged. The message has the line.</exception>
    /// <exception cref="ArgumentException">The model has no file format.</exception>
    public static History Load(string path, HistoryModel model) =>
        Load(path, new ObjectWords(model), IsRegister(model), "auto", KeyedValues.Auto).History;

    /// <summary>Reads a history of <see cref="PlainCall"/>s. Its times are microseconds, if the file has times.</summary>
    /// <param name="path">The file.</param>
    /// <param name="judge">The judge that it is for, which knows whether a pair can be a key with a value.</param>
    /// <exception cref="FormatException">The file is missing, empty or damaged. The message has the line.</exception>
    public static History Load(string path, PlainJudge judge) =>
        Load(path, new PlainWords(), judge.MayBeKeyed, "auto", KeyedValues.Auto).History;

    /// <summary>Reads a history of transactions, for <see cref="IsolationChecker"/>.</summary>
    /// <param name="path">The file.</param>
    /// <exception cref="FormatException">
    /// The file is missing, empty or damaged, or does not say when transactions began or who ran them.
    /// </exception>
    public static History LoadTransactions(string path) =>
        TxnFile.Load(path, packs: false) is { HasRealTime: true, HasProcesses: true } file
            ? file.History
            : throw new FormatException(
                $"{SafeText.Shorten(path, 200)} lacks invocations or processes; lab judge isolation checks such a file.");

    public static FileHistory Load(string path, IWords words, bool mayBeKeyed, string format, string keyed) => Read(
        path, text => new HistoryReader(words, keepsTimes: words is PlainWords).Read(
            ReadAhead.Of(HistoryText.Read(text, format)), keyed == KeyedValues.Auto && !mayBeKeyed ? KeyedValues.No : keyed));

    /// <exception cref="FormatException">The file is missing, damaged, too large or empty.</exception>
    internal static FileHistory Read(string path, Func<TextReader, FileHistory> parse)
    {
        var watch = Stopwatch.StartNew();
        var history = Open(path, parse);
        return history.Lines.Count == 0 ? throw Empty(path) : history with { Reading = watch.Elapsed };
    }

    /// <summary>Opens a file for a parser, and turns what goes wrong into a sentence that names the file.</summary>
    /// <exception cref="FormatException">The file is missing, damaged or too large.</exception>
    public static T Open<T>(string path, Func<TextReader, T> parse)
    {
        var name = SafeText.Shorten(path, 200);
        if (!File.Exists(path))
        {
            throw new FormatException(Directory.Exists(path) ? $"{name} is a folder, not a file." : $"There is no file {name}.");
        }

        try
        {
            using var text = new StrictTextReader(File.OpenRead(path), MaxBytes);
            return parse(text);
        }
        catch (FormatException error)
        {
            throw new FormatException($"{name}: {error.Message}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"{name} cannot be read: {error.Message}");
        }
    }

    internal static FormatException Empty(string path) => new(
        $"{SafeText.Shorten(path, 200)} has no operations; a history is a log or a history.txt of Jepsen, maps in EDN, objects in JSON, "
        + "or lines such as w(1,1,0,0).");

    public static bool IsRegister(HistoryModel model) =>
        model.Name == ValueModel.Register.Name || model.Name == ValueModel.CasRegister.Name;
}
