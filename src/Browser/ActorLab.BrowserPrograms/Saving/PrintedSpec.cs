using System.Text.RegularExpressions;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>Writes a test that starts a program as processes, types what the reader has typed, and waits for what it printed.</summary>
internal static class PrintedSpec
{
    private const int MaxLines = 40;

    /// <summary>The part of every such spec that runs a process.</summary>
    private const string Runner = """
            private sealed class Running : IDisposable
            {
                private readonly Process _process;
                private readonly Task<string> _errors;
                private readonly List<string> _printed = [];

                public Running(string program, string[] arguments, Dictionary<string, string> environment)
                {
                    // The test project lists where the programs that it refers to were built.
                    var built = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "programs.txt"))
                        .First(path => Path.GetFileNameWithoutExtension(path) == program);
                    var start = new ProcessStartInfo("dotnet", ["exec", "--roll-forward", "Major", built, .. arguments])
                    {
                        WorkingDirectory = Path.GetDirectoryName(built),
                        RedirectStandardInput = true,
                        RedirectStandardOutput = true,
                        RedirectStandardError = true,
                    };
                    foreach (var (name, value) in environment)
                    {
                        start.Environment[name] = value;
                    }

                    _process = Process.Start(start)!;
                    _errors = _process.StandardError.ReadToEndAsync();
                }

                public void Type(string line) => _process.StandardInput.WriteLine(line);

                public async Task Prints(string text)
                {
                    var limit = Task.Delay(Limit);
                    while (!_printed.Exists(line => line.Contains(text)))
                    {
                        var next = _process.StandardOutput.ReadLineAsync();
                        Assert.True(await Task.WhenAny(limit, next) == next, $"It did not print \"{text}\" within {Limit}.");
                        if (await next is not { } line)
                        {
                            Assert.Fail($"It ended before it printed \"{text}\". {await _errors}");
                            return;
                        }

                        _printed.Add(line);
                    }
                }

                public async Task DoesNotFailWithin(TimeSpan time)
                {
                    _ = _process.StandardOutput.ReadToEndAsync();
                    await Task.WhenAny(_process.WaitForExitAsync(), Task.Delay(time));
                    if (_process.HasExited && _process.ExitCode != 0)
                    {
                        Assert.Fail($"It exited with code {_process.ExitCode}. {await _errors}");
                    }
                }

                public void Dispose()
                {
                    _process.Kill(entireProcessTree: true);
                    _process.Dispose();
                }
            }
        """;

    /// <param name="run">It is saved up to the moment that is shown.</param>
    /// <param name="program">What ran.</param>
    /// <param name="output">What that has printed so far.</param>
    /// <param name="files">Its source.</param>
    /// <param name="leftOut">Gets what the test cannot repeat.</param>
    /// <exception cref="BadInput">No test could assert anything, or run it.</exception>
    public static string Write(ClusterRun run, LoadedProgram program, OwnLog output, Dictionary<string, string> files, List<string> leftOut)
    {
        if (files.FirstOrDefault(file => ProjectFile.IsSource(file.Key) && file.Value.Contains("ReadKey(")).Key is { } path)
        {
            throw new BadInput($"A test has no keyboard for the Console.ReadKey of {path}: use Console.ReadLine.");
        }

        var starts = NodeAddresses.Ports.Keys.Zip(program.Nodes).ToDictionary();
        var typed = run.Now.Path().Select(moment => moment.Command).OfType<string>();
        leftOut.AddRange(typed.Where(line => Commands.WordsOf(line) is not ["program", ..]));
        var hasFaults = leftOut.Count > 0;
        var firstFault = run.Now.Recorded.Select(fault => (long?)fault.At).FirstOrDefault(_ => hasFaults) ?? long.MaxValue;
        var steps = output.All.Where(line => starts.ContainsKey(line.Node) && line.At < firstFault)
            .Select(StepOf).OfType<string>().ToList();
        steps = [.. steps.Where((step, place) => !step.StartsWith("await", StringComparison.Ordinal) || steps.IndexOf(step) == place)];
        if (steps.Count > MaxLines)
        {
            leftOut.Add($"all after the first {MaxLines} lines");
        }

        var hasCrashed = run.Now.Verdicts.Any(verdict => verdict is { Name: AppJudges.KeepRunning, Verdict: RunVerdict.Broken });
        if (!hasCrashed && !steps.Exists(step => step.StartsWith("await", StringComparison.Ordinal)))
        {
            throw new BadInput("A spec would have nothing to assert: the program has printed nothing so far, and has no cluster to check.");
        }

        var seconds = (long)Math.Ceiling(run.Now.Time / 1e6);
        List<string> lines =
        [
            .. starts.Select(start => $"using var {start.Key} = {StartOf(start.Value)};"),
            .. steps.Take(MaxLines),
            .. starts.Keys.Select(node => $"await {node}.DoesNotFailWithin(TimeSpan.FromSeconds({(hasCrashed ? seconds + 10 : 1)}));"),
        ];
        return $$"""
            // It expects what the program printed, up to the first digit of each line. Remove the lines that depend on chance.
            using System.Diagnostics;
            using Xunit;

            public sealed class {{SpecProject.Name}}
            {
                private static readonly TimeSpan Limit = TimeSpan.FromSeconds({{(2 * seconds) + 60}});

                [Fact]
                public async Task It_prints_the_same()
                {
                    {{string.Join("\n        ", lines)}}
                }

            {{Runner}}
            }
            """;
    }

    private static string StartOf(NodeStart start)
    {
        var variables = start.Manifest.Environment.Select(pair => $" [{Literals.Quote(pair.Key)}] = {Literals.Quote(pair.Value)},");
        var environment = start.Manifest.Environment.Count == 0 ? "[]" : $"new() {{{string.Concat(variables)} }}";
        var arguments = string.Join(", ", start.Manifest.Arguments.Select(Literals.Quote));
        return $"new Running({Literals.Quote(LoadedProgram.NameOf(start.Program))}, [{arguments}], {environment})";
    }

    /// <summary>The page puts the source of a log line before it in its own way. Digits may be times, or names that differ.</summary>
    /// <returns>Null for a line that says nothing, or that only the page writes.</returns>
    private static string? StepOf(AkkaLogLine line)
    {
        if (line.Level == ProgramProcess.TypedLevel)
        {
            return $"{line.Node}.Type({Literals.Quote(line.Text[ProgramProcess.Prompt.Length..])});";
        }

        var text = Regex.Match(line.Text, @"^(\[[^\]]*\] )?\d*(?<text>[^\d$/]*)").Groups["text"].Value.Trim();
        var isOfAkka = line.Text.StartsWith("[CoordinatedShutdown]", StringComparison.Ordinal);
        return line.Level != "info" || isOfAkka || !text.Any(char.IsLetter) ? null : $"await {line.Node}.Prints({Literals.Quote(text)});";
    }
}
