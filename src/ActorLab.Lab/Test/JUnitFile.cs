using System.Xml;
using System.Xml.Linq;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Runs as the XML that CI servers read: a test case for each. An undecided run is an error, so that it is never green.</summary>
internal static class JUnitFile
{
    public const string What = "The JUnit report";

    /// <exception cref="Console.CommandFailed">It cannot be written.</exception>
    public static void Write(string path, IReadOnlyList<TestRecord> runs) => WholeFile.Write(path, What, stream => Of(runs).Save(stream));

    public static XDocument Of(IReadOnlyList<TestRecord> runs) => new(new XElement(
        "testsuites",
        new XElement(
            "testsuite",
            new XAttribute("name", Text($"lab {(runs[0].Command.StartsWith("lab simulate", StringComparison.Ordinal) ? "simulate" : "test")} {runs[0].Name}")),
            new XAttribute("tests", runs.Count),
            new XAttribute("failures", runs.Count(run => run.Verdict == RunVerdict.Broken)),
            new XAttribute("errors", runs.Count(run => run.Verdict == RunVerdict.Undecided)),
            new XAttribute("time", Math.Round(runs.Sum(run => run.Seconds), 3)),
            runs.Select(CaseOf))));

    private static XElement CaseOf(TestRecord run)
    {
        var where = Text(run.Command) + (run.Folder is null ? "" : $"\n{Text(Path.Combine(run.Folder, TestFolder.Page))}");
        return new XElement(
            "testcase",
            new XAttribute("classname", Text(run.Name)),
            new XAttribute("name", $"seed {run.Seed}"),
            new XAttribute("time", run.Seconds),
            run.Verdict == RunVerdict.Holds
                ? new XElement("system-out", $"{Text(run.Sentence)}\n{where}")
                : new XElement(
                    run.Verdict == RunVerdict.Broken ? "failure" : "error",
                    new XAttribute("type", Text(run.Failure ?? "undecided")),
                    new XAttribute("message", Text(run.Sentence)),
                    where));
    }

    /// <summary>XML has no way to write some characters.</summary>
    private static string Text(string text) =>
        string.Concat(SafeText.Escape(text).EnumerateRunes().Select(rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value) ? rune.ToString() : "\uFFFD"));
}
