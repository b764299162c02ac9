using System.Xml;
using System.Xml.Linq;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Runs as the XML that CI servers read: a test case for each. An undecided run is an error, so that it is never green.</summary>
public static class JUnitFile
{
    public const string What = "The JUnit report";

    /// <param name="command">The command that made the runs, such as <c>lab test</c>.</param>
    /// <param name="runs">At least one.</param>
    public static XDocument Of(string command, IReadOnlyList<TestRecord> runs) => Of(
        $"{command} {runs[0].Name}",
        [.. runs.Select(run => new JUnitCase(
            run.Name, $"seed {run.Seed}", run.Seconds, run.Verdict, run.Failure, run.Sentence,
            run.Folder is null ? [run.Command] : [run.Command, Path.Combine(run.Folder, TestFolder.Page)]))]);

    public static XDocument Of(string suite, IReadOnlyList<JUnitCase> cases) => new(new XElement(
        "testsuites",
        new XElement(
            "testsuite",
            new XAttribute("name", Text(suite)),
            new XAttribute("tests", cases.Count),
            new XAttribute("failures", cases.Count(one => one.Verdict == VerdictKind.Violated)),
            new XAttribute("errors", cases.Count(one => !one.IsSkipped && one.Verdict is not (VerdictKind.Holds or VerdictKind.Violated))),
            cases.Any(one => one.IsSkipped) ? new XAttribute("skipped", cases.Count(one => one.IsSkipped)) : null,
            new XAttribute("time", Math.Round(cases.Sum(one => one.Seconds), 3)),
            cases.Select(CaseOf))));

    private static XElement CaseOf(JUnitCase one)
    {
        var details = string.Join('\n', one.Details.Select(Text));
        return new XElement(
            "testcase",
            new XAttribute("classname", Text(one.Class)),
            new XAttribute("name", Text(one.Name)),
            new XAttribute("time", one.Seconds),
            one.IsSkipped ? new XElement("skipped", new XAttribute("message", Text(one.Sentence)), details)
                : one.Verdict == VerdictKind.Holds ? new XElement("system-out", $"{Text(one.Sentence)}\n{details}")
                : new XElement(
                    one.Verdict == VerdictKind.Violated ? "failure" : "error",
                    new XAttribute("type", Text(one.Failure ?? "undecided")),
                    new XAttribute("message", Text(one.Sentence)),
                    details));
    }

    /// <summary>XML has no way to write some characters.</summary>
    private static string Text(string text) =>
        string.Concat(SafeText.Escape(Secrets.Hide(text)).EnumerateRunes()
            .Select(rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value) ? rune.ToString() : "\uFFFD"));
}

/// <summary>One test case. Its failure is the name of what broke, and its details are lines.</summary>
public sealed record JUnitCase(
    string Class, string Name, double Seconds, VerdictKind Verdict, string? Failure, string Sentence, IReadOnlyList<string> Details)
{
    /// <summary>Whether its verdict does not count.</summary>
    public bool IsSkipped { get; init; }
}
