using System.Globalization;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Writes a test that starts a program as processes, types what the reader has typed, and expects the <see cref="CommonOutput"/> of several
/// runs. The files in <c>Sandbox</c> come with it, and keep the program from all that it did not reach in the tab.
/// </summary>
/// <param name="run">It is saved up to the moment that is shown.</param>
/// <param name="printed">What it has printed so far.</param>
/// <param name="secrets">Masks what the program is given.</param>
/// <param name="leftOut">Gets what the test cannot repeat.</param>
internal sealed partial class PrintedSpec(ClusterRun run, PrintedRuns printed, SpecSecrets secrets, List<string> leftOut)
{
    /// <summary>Of a longer output, the first and the last half of this many lines are compared.</summary>
    private const int MaxLines = 2_000;

    private const string Indent = "\n        ";

    /// <summary>What is expected of each line of the page's run.</summary>
    private readonly Dictionary<PrintedLine, string> _patterns = new(ReferenceEqualityComparer.Instance);

    /// <param name="program">What ran.</param>
    /// <param name="files">Its source.</param>
    /// <exception cref="BadInput">No test could assert anything, or run it.</exception>
    public string Write(LoadedProgram program, Dictionary<string, string> files)
    {
        if (files.FirstOrDefault(file => ProjectFile.IsSource(file.Key) && file.Value.Contains("ReadKey(")).Key is { } path)
        {
            throw new BadInput($"A test has no keyboard for the Console.ReadKey of {path}: use Console.ReadLine.");
        }

        var commands = run.Now.Path().Select(moment => moment.Command).OfType<string>();
        leftOut.AddRange(commands.Where(line => Commands.WordsOf(line) is not ["program", ..]));
        if (printed.HasFaults)
        {
            leftOut.Add("all that was printed and typed after the first of those");
        }

        var starts = NodeAddresses.Ports.Keys.Zip(program.Nodes).ToDictionary();
        var others = printed.Repeat();
        var expectations = starts.Keys.SelectMany(node => ExpectationsOf(node, others)).ToList();
        if (!printed.HasCrashed && expectations.Count == 0)
        {
            throw new BadInput("A spec would have nothing to assert: the program has printed nothing so far that it prints in every run, "
                + "and has no cluster to check.");
        }

        // Serilog also prints Akka's own lines, which are others on real threads and sockets.
        var mayCount = !printed.HasFaults && !printed.HasCrashed && !program.Uses("Serilog") && printed.All.Count < OwnLog.MaxKept;
        var variables = secrets.Variables
            .Select(one => $"sandbox.TakeSecret({Literals.Quote(one.Key)}, {Literals.Quote(one.Value.StandIn)});");
        List<string> lines =
        [
            $"using var sandbox = new Sandbox(TimeSpan.FromSeconds({(2 * Seconds) + 60}));", .. variables, .. ActionsOf(starts),
            .. expectations, .. starts.Keys.SelectMany(node => EndOf(node, others, mayCount)),
        ];
        var failure = printed.Failure is { } why ? $"\n// One more failed, so this may too: {Literals.Printable(secrets.Hide(why))}" : "";
        return $$"""
            // It expects what the program printed in that run and in {{others.Count}} more, with other seeds, clocks and orders.{{failure}}
            // Each list of lines must come in its order. {*} is a secret, a folder, or what differed between the runs.
            using Xunit;

            public sealed class {{SpecProject.Name}}
            {
                [Fact]
                public async Task It_prints_the_same()
                {
                    {{string.Join(Indent, lines)}}
                }
            }
            """;
    }

    private long Seconds => (long)Math.Ceiling(run.Now.Time / 1e6);

    private static string MethodFor(PrintedAs kind) => kind == PrintedAs.Log ? "Logs" : "Prints";

    /// <summary>Of a log entry, only the first line is compared, because a logger may indent the others.</summary>
    private static List<string> TextsOf(ProcessOutcome outcome, PrintedAs kind) =>
        [.. outcome.Lines.Where(line => line.Kind == kind).Select(line => line.Text.Trim().Split('\n')[0].TrimEnd())];

    /// <summary>A node's folder, and the number that the page adds to the name of an assembly.</summary>
    [GeneratedRegex($@"/nodes/n\d(/tmp)?/?|-{Compiler.Actors}[\w.]*|\*\*\*")]
    private static partial Regex OfTab();

    private List<string> ExpectationsOf(string node, List<Dictionary<string, ProcessOutcome>> others)
    {
        var steps = new List<string>();
        foreach (var kind in new[] { PrintedAs.Console, PrintedAs.Log })
        {
            var lines = printed.Shown[node].Lines.FindAll(line => line.Kind == kind);
            var common = new CommonOutput(TextsOf(printed.Shown[node], kind), others.ConvertAll(other => TextsOf(other[node], kind)));
            var chosen = Enumerable.Range(0, lines.Count).Where(at => common.Patterns[at] is not null).ToList();
            if (chosen.Count < lines.Count)
            {
                leftOut.Add($"{Core.Counted.Of(lines.Count - chosen.Count, "line")} of {node} that other runs did not print");
            }

            if (chosen.Count > MaxLines)
            {
                leftOut.Add($"the lines of {node} between the first and the last {MaxLines / 2:N0}");
                chosen.RemoveRange(MaxLines / 2, chosen.Count - MaxLines);
            }

            foreach (var at in chosen)
            {
                var rest = lines[at].Text.Length >= OwnLog.MaxPrintedLength ? CommonOutput.Wildcard : "";
                _patterns[lines[at]] = Literals.Quote(WithoutSecrets(common.Patterns[at]!) + rest);
            }

            foreach (var chain in common.Chains(chosen))
            {
                var start = chain.Count > 1 ? $"{Indent}    " : "";
                steps.Add($"await {node}.{MethodFor(kind)}({string.Join(',', chain.Select(at => start + _patterns[lines[at]]))});");
            }
        }

        if (printed.All.Count >= OwnLog.MaxKept)
        {
            leftOut.Add($"all after the first {OwnLog.MaxKept:N0} lines");
        }

        return steps;
    }

    /// <summary>Stars that the program has printed itself stay.</summary>
    private string WithoutSecrets(string pattern)
    {
        var hidden = secrets.Hide(pattern);
        return OfTab().Replace(hidden, part => hidden == pattern && part.Value == Secrets.Masked ? part.Value : CommonOutput.Wildcard);
    }

    /// <summary>Starts the processes and types the lines. Each waits for the last line before it, and then as long as in the run.</summary>
    private IEnumerable<string> ActionsOf(Dictionary<string, NodeStart> starts)
    {
        var actions = starts.Index()
            .Select(start => (At: TimeSpan.FromSeconds(start.Index), Node: start.Item.Key, Typed: (PrintedLine?)null))
            .Concat(printed.Typed.Select(line => (line.At, line.Node, Typed: (PrintedLine?)line)));
        var started = new List<string>();
        var time = TimeSpan.Zero;
        foreach (var (at, node, typed) in actions.OrderBy(action => action.Typed is not null).ThenBy(action => action.At))
        {
            var before = printed.All.TakeWhile(line => line.At <= at && !ReferenceEquals(line, typed))
                .Where(line => started.Contains(line.Node) && _patterns.ContainsKey(line)).ToList();
            if (before is [.., var last] && last.At >= time)
            {
                var same = before.Where(line => (line.Node, line.Kind, _patterns[line]) == (last.Node, last.Kind, _patterns[last]));
                yield return $"await {last.Node}.{MethodFor(last.Kind)}({string.Join(", ", same.Select(line => _patterns[line]))});";
                time = last.At;
            }

            if (typed is null && started is [.., var server] && printed.Listening.Contains(server))
            {
                yield return $"await {server}.Listens();";
            }

            if (at > time)
            {
                yield return string.Create(CultureInfo.InvariantCulture, $"await Task.Delay({(at - time).TotalMilliseconds:0});");
                time = at;
            }

            started.Add(node);
            yield return typed is null ? StartOf(node, starts[node]) : $"{node}.Type({Literals.Quote(secrets.Typed(typed.Text))});";
        }
    }

    private string StartOf(string node, NodeStart start)
    {
        var arguments = secrets.ArgumentsOf(start).Select(Literals.Quote).ToList();
        var variables = secrets.EnvironmentOf(start)
            .Select(pair => $"[{Literals.Quote(pair.Key)}] = {Literals.Quote(pair.Value)}").ToList();

        // A node's own settings come last, so they win.
        var byNode = run.Settings.Used.Zip(secrets.Settings).ToLookup(pair => pair.First.Node, pair => pair.Second);
        var settings = byNode[null].Concat(byNode[node].Select(line => line[$"{node}.".Length..])).Select(Literals.Quote).ToList();
        return $"var {node} = sandbox.Start({Literals.Quote(node)}, {Literals.Quote(LoadedProgram.NameOf(start.Program))}"
            + (arguments.Count == 0 ? "" : $",{Indent}    arguments: [{string.Join(", ", arguments)}]")
            + (variables.Count == 0 ? "" : $",{Indent}    environment: new() {{ {string.Join(", ", variables)} }}")
            + (settings.Count == 0 ? "" : $",{Indent}    settings: [{string.Join(", ", settings)}]") + ");";
    }

    private IEnumerable<string> EndOf(string node, List<Dictionary<string, ProcessOutcome>> others, bool mayCount)
    {
        var shown = printed.Shown[node];
        yield return !printed.HasFaults && shown.ExitCode is { } code && others.TrueForAll(other => other[node].ExitCode == code)
            ? $"await {node}.Ends(exitCode: {code});"
            : $"await {node}.DoesNotFailWithin(TimeSpan.FromSeconds({(printed.HasCrashed ? Seconds + 10 : 1)}));";
        var count = TextsOf(shown, PrintedAs.Console).Count;
        if (mayCount && others.TrueForAll(other => TextsOf(other[node], PrintedAs.Console).Count == count))
        {
            yield return $"{node}.HasPrintedOnly(lines: {count});";
        }
    }
}
