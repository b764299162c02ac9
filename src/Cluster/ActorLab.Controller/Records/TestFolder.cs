using System.Globalization;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Where runs are kept: a folder for each test's name, and in it one for each run.</summary>
public static class TestFolder
{
    public const string Usual = "lab-tests";
    public const string Page = "report.html";
    public const string Plan = "plan.json";
    public const string History = "history.jsonl";
    public const string Result = "result.json";

    private const long MaxResultBytes = 16 << 20;

    private static readonly JsonSerializerOptions Indented = new(FaultJson.Options) { WriteIndented = true };

    /// <summary>Makes sure that runs can be written, before the work for them is done.</summary>
    /// <exception cref="BadInput">The folder cannot be written.</exception>
    public static void Try(string root, string option = "--out")
    {
        var trial = Path.Combine(root, $".trial-{Environment.ProcessId}");
        try
        {
            Directory.CreateDirectory(root);
            try
            {
                File.WriteAllBytes(trial, new byte[1 << 16]);
            }
            finally
            {
                File.Delete(trial);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInput($"Runs cannot be kept in {SafeText.Shorten(root, 200)} ({e.Message.Replace(trial, root, StringComparison.Ordinal)}): name another folder with {option}.");
        }
    }

    /// <summary>The folder for a new run, named after the time and the seed.</summary>
    public static string For(string root, string name, long seed) => Path.Combine(
        root,
        string.Concat(name.Select(letter => char.IsLetterOrDigit(letter) ? letter : '-')),
        string.Create(CultureInfo.InvariantCulture, $"{DateTime.Now:yyyyMMdd-HHmmss-fff}-seed{seed}"));

    /// <summary>.NET only says that a part of the path is missing, where a file has the name of one of its folders.</summary>
    public static string WhyNotWritten(string folder, Exception error)
    {
        var above = folder;
        while (above is not null && !Path.Exists(above))
        {
            above = Path.GetDirectoryName(above);
        }

        return $"The run could not be written: {(File.Exists(above) ? $"{above} is a file, where a folder is needed." : error.Message)}";
    }

    /// <returns>The record; with the reason in the place of its folder, if that cannot be written.</returns>
    public static TestRecord Keep(TestRecord record, FaultPlan plan, TestPage page)
    {
        if (record is { Verdict: VerdictKind.Undecided, LastError: null })
        {
            record = record with { LastError = page.FindLastError() };
        }

        try
        {
            Write(record, plan, page with { Record = record });
            return record;
        }
        catch (CommandFailed e)
        {
            return record with { Folder = null, NotKept = e.Message };
        }
    }

    /// <summary>The result comes last, so a folder that has one is whole.</summary>
    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public static void Write(TestRecord record, FaultPlan plan, TestPage page)
    {
        var folder = record.Folder!;
        WritePlan(folder, plan);
        // Each judge's part of the history is a file that lab judge takes as it is.
        var judged = page.Result.Findings.Where(one => one.Evidence is not null).ToList();
        judged = record.Program is null ? judged : []; // it has history.edn instead
        foreach (var (i, finding) in judged.Index())
        {
            var judge = finding.Evidence!.Verdict.Judge;
            var name = judged.Count(one => one.Evidence!.Verdict.Judge == judge) == 1 ? judge : $"{judge}{i + 1}";
            finding.Evidence!.Save(Path.Combine(folder, judged.Count == 1 ? History : $"history.{name}.jsonl"));
        }

        if (judged.Count == 0 && record.Program is null)
        {
            HistoryFile.Save(Path.Combine(folder, History), page.Result.History);
        }

        page.ToPage().Save(Path.Combine(folder, Page));
        WriteResult(record);
    }

    /// <inheritdoc cref="Write" path="/exception"/>
    public static void WriteResult(TestRecord record) =>
        WholeFile.Write(Path.Combine(record.Folder!, Result), "The result", Secrets.HideInJson(record.ToJson()));

    /// <summary>Makes the folder, with the plan in it. A run without faults has none, because an empty plan is no valid file.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static void WritePlan(string folder, FaultPlan plan)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailed(WhyNotWritten(folder, e));
        }

        if (FaultSpans.ScheduleOf(plan).Any())
        {
            WholeFile.Write(Path.Combine(folder, Plan), "The fault plan", JsonSerializer.Serialize(plan, Indented));
        }
    }

    public static FaultPlan ReadPlan(string folder) =>
        Path.Combine(folder, Plan) is var path && File.Exists(path) ? SimulateCommand.PlanIn(path) : FaultPlan.None;

    /// <summary>All runs, oldest first.</summary>
    /// <param name="root">The folder of all tests.</param>
    /// <param name="unreadable">Told of each result that is damaged.</param>
    public static List<TestRecord> Read(string root, Action<string> unreadable) => !Directory.Exists(root) ? []
        : [.. Directory.EnumerateDirectories(root).SelectMany(test => ReadTest(test, unreadable)).OrderBy(record => record.Began)];

    /// <summary>The runs in the folder of one test, in the order of their folders' names.</summary>
    internal static IEnumerable<TestRecord> ReadTest(string test, Action<string> unreadable) =>
        Directory.GetDirectories(test).Order(StringComparer.Ordinal).Where(folder => File.Exists(Path.Combine(folder, Result)))
            .Select(folder => ReadOne(folder, unreadable)).OfType<TestRecord>();

    private static TestRecord? ReadOne(string folder, Action<string> unreadable)
    {
        var path = Path.Combine(folder, Result);
        try
        {
            return (JsonSerializer.Deserialize<TestRecord>(TextFile.Read(path, MaxResultBytes), JsonCalls.Options) ?? throw new JsonException()) with { Folder = folder };
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or FormatException)
        {
            unreadable($"{path} is not the result of a run, and is left out.");
            return null;
        }
    }
}
