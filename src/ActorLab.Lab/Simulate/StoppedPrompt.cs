using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary>The prompt of <c>lab replay --until</c>: the console's commands for looking, and steps along the story.</summary>
internal sealed class StoppedPrompt
{
    private const int MaxSteps = 1_000;

    /// <summary>A step has begun within its microsecond, so the run stands after it in the next one.</summary>
    private static readonly TimeSpan After = TimeSpan.FromMicroseconds(1);

    /// <summary>These need no <c>run</c> before them.</summary>
    private static readonly string[] Moves = ["step", "back", "go", "trace", "debug"];

    private readonly StoppedRun _run;
    private readonly IReadOnlyList<StoryRow> _story;
    private readonly ConsoleHost _host;

    public StoppedPrompt(StoppedRun run, IReadOnlyList<StoryRow> story)
    {
        (_run, _story) = (run, story);
        var messages = new MessageQueries(_ => Task.FromResult(run.Messages), at => $"{at / 1e6:0.000} s");
        _host = new ConsoleHost(new PaletteSet(
        [
            Moving(), InspectorPalettes.With(new ActorPalette(run).Palette, [messages.Fields]),
            new Palette("message", "The application's messages so far.", messages.All), Members(), new ShardingPalette(run).Palette,
        ]));
    }

    public PaletteSet Palettes => _host.Palettes;

    /// <summary>Reads and runs lines until the user leaves, or the input ends.</summary>
    public async Task Run(PbmIo io, IRenderer renderer, CancellationToken stopped)
    {
        using var terminal = io.InIsTerminal ? new ProcessTerminal() : null;
        var editor = terminal is null ? null
            : new LineEditor(terminal, new PromptHistory(null), line => Task.FromResult(Completer.Complete(line, _host.Palettes, [])));
        renderer.Show(new Output.Line([await _run.Describe(stopped).ConfigureAwait(false)]));
        renderer.Show(new Output.Line([Cell.Dim("Type help for the commands, and exit to leave.")]));
        while (await Read().ConfigureAwait(false) is { } line and not ("exit" or "quit"))
        {
            await Do(line, renderer, stopped).ConfigureAwait(false);
        }

        async Task<string?> Read()
        {
            var prompt = $"[{_run.At.TotalSeconds:0.000} s] replay> ";
            if (editor is null)
            {
                var piped = await io.In.ReadLineAsync(stopped).AsTask().WaitAsync(stopped).ConfigureAwait(false);
                renderer.Show(new Output.Line([Cell.Dim($"{prompt}{piped}")]));
                return piped?.Trim();
            }

            var (end, text) = await editor.Read(prompt, stopped).ConfigureAwait(false);
            return end == LineEnd.EndOfInput || (end == LineEnd.Interrupted && text.Length == 0) ? null
                : end == LineEnd.Interrupted ? ""
                : text.Trim();
        }
    }

    private static TimeSpan EndOf(StoryRow row) => TimeSpan.FromMicroseconds(row.At) + After;

    private async Task Do(string line, IRenderer renderer, CancellationToken stopped)
    {
        var first = line.Split(' ')[0];
        string[] known = [.. Moves, .. _host.Palettes.Palettes.Skip(1).Select(palette => palette.Name), "help", "exit"];
        if (first.Length > 0 && !known.Contains(first))
        {
            renderer.Show(new Output.Error(Suggest.Unknown("command", first, known)));
        }
        else if (first == "help")
        {
            var commands = from palette in _host.Palettes.Palettes
                           from command in palette.Commands
                           select new Cell[] { command.Example, command.Description };
            renderer.Show(new Output.Table(["for example", ""], [.. commands, ["exit", "Leaves. So does Ctrl-C."]]));
        }
        else if (line.Length > 0)
        {
            var (_, outputs) = await _host.Run(Moves.Contains(first) ? $"run {line}" : line, stopped).ConfigureAwait(false);
            foreach (var output in outputs.Where(one => one is not Output.Exit))
            {
                renderer.Show(output);
            }
        }
    }

    private Palette Moving()
    {
        var count = Parameter.Integer("steps", "how many").Between(1, MaxSteps).Or(1);
        return new("run", "Moves through the run.",
        [
            new Console.Command("step", "Goes to the next step of the trace.")
            {
                Parameters = [count],
                Example = "step 2",
                Handler = (c, _) => Move(c, _story.Select(EndOf).Where(at => at > _run.At)),
            },
            new Console.Command("back", "Goes to the step before.")
            {
                Parameters = [count],
                Example = "back",
                Handler = (c, _) => Move(c, _story.Select(EndOf).Where(at => at < _run.At).Reverse().Append(TimeSpan.Zero)),
            },
            new Console.Command("go", "Goes to a time, and says how the nodes see each other.")
            {
                Parameters = [Parameter.Duration("time", "as the trace shows it").Between(TimeSpan.Zero, TimeSpan.FromHours(6))],
                Example = "go 2500ms",
                Handler = async (c, stopped) =>
                {
                    _run.At = c.Duration("time");
                    c.Line(await _run.Describe(stopped).ConfigureAwait(false));
                },
            },
            new Console.Command("trace", "Shows the trace. What has not happened yet is dim.") { Example = "trace", Handler = Story },
            new Console.Command("debug", "Waits for a debugger, and stops it in your next handler.")
            {
                Example = "debug",
                TimeLimit = TimeSpan.FromHours(6),
                Handler = (_, stopped) => _run.Debug(stopped),
            },
        ]);
    }

    private Task Move(CommandContext c, IEnumerable<TimeSpan> times)
    {
        if (times.Distinct().Take((int)c.Integer("steps")).ToList() is not [.., var time])
        {
            throw new CommandFailed("The trace ends here.");
        }

        var before = _run.At;
        _run.At = time;
        foreach (var row in _story.Where(one => EndOf(one) == time || (EndOf(one) > before && EndOf(one) < time)))
        {
            c.Line(row.ToLine());
        }

        return Task.CompletedTask;
    }

    private Task Story(CommandContext c, CancellationToken stopped)
    {
        foreach (var row in _story)
        {
            c.Line(row.ToLine(), EndOf(row) > _run.At ? Tone.Dim : default);
        }

        return Task.CompletedTask;
    }

    private Palette Members() => new("cluster", "The Akka cluster.",
    [
        new Console.Command("show", "The members as one node sees them.")
        {
            Parameters = [Parameter.Node("node", "whose view to show; the first running node's if omitted").AsSwitch()],
            Example = "cluster show --node n2",
            Handler = async (c, stopped) => ClusterCommands.ShowMembers(
                c, await _run.Ask<Agent.NodeSnapshot>(c.NodeOrNull("node"), "snapshot", stopped).ConfigureAwait(false)),
        },
    ]);
}
