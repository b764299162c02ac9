using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>lesson</c>: what the prompt of <c>lab learn</c> and the live page's panel call.</summary>
internal static class LessonPalette
{
    public const string Name = LessonSession.PaletteName;

    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    public static Palette For(LessonSession lesson) => new(Name, "Guided lessons in this lab: reach a goal, predict, and read why.",
    [
        Of("list", "Lists the lessons.", AlgorithmIndex.Course.List),
        Of("start", "Opens a lesson. It changes nothing before lesson next.",
            c => Start(lesson, AlgorithmIndex.Course.Find(c.Text("name")), c)) with
        {
            Parameters = [Parameter.Text("name", "one from lesson list", 100)],
            Example = "lesson start locks",
        },
        Of("load", "Opens a lesson from a file.", c => Start(lesson, LessonFile.Parse("file", c.Text("file"), "The file"), c)) with
        {
            Parameters = [Parameter.File("file", "the lesson's text", LessonFile.MaxBytes)],
            Example = "lesson load docs/examples/majority.lesson",
        },
        Of("answer", "Answers the step's question.",
            c => ViewOf(lesson, c).Show(lesson.Current.State, lesson.Answer(c.Text("letter")))) with
        {
            Parameters = [Parameter.Text("letter", "the letter of your prediction", 20)],
            Example = "lesson answer a",
        },
        new Command("next", "Runs the step and waits until it comes true, shows a goal's solution, or goes on to the next step.")
        {
            Example = "lesson next",
            TimeLimit = Limit,
            Handler = (c, stopped) => Next(lesson, ViewOf(lesson, c), Forward(c), stopped),
        },
        new Command("move", "Makes a move towards the step's goal, and says whether it is reached. Without a move, it only waits.")
        {
            Parameters = [Parameter.Text("move", "the number of a move on offer, or any command in quotes", 4_000).Optional()],
            Example = "lesson move 1",
            TimeLimit = Limit,
            Handler = (c, stopped) => Move(lesson, c, stopped),
        },
        Of("undo", "Takes back your last move in the checker.", c => ViewOf(lesson, c).Show(Open(lesson), lesson.Undo())),
        new Command("hint", "Gives the goal's hint, and a move that leads there.")
        {
            Example = "lesson hint",
            TimeLimit = Limit,
            Handler = async (c, stopped) => ViewOf(lesson, c).GiveHint(await lesson.Ponder(stopped).ConfigureAwait(false)),
        },
        Of("skip", "Goes on to the next step without this one.", c => ViewOf(lesson, c).Show(null, lesson.Skip())),
        Of("show", "Shows the current step again.", c => ViewOf(lesson, c).Show(null, Open(lesson))),
        new Command("play", "Plays the rest of the lesson without waiting for you. Fails at a step that does not come true.")
        {
            Example = "lesson play",
            TimeLimit = Limit,
            Handler = (c, stopped) => Play(lesson, Forward(c), stopped),
        },
        new Command("lab", "Runs lab check, simulate, mutants or experiment, as a lesson does.")
        {
            Parameters = [Parameter.Text("command", "what follows lab, in quotes")],
            Example = "lesson lab \"check increment --set lock=1\"",
            TimeLimit = Limit,
            Handler = (c, stopped) => RunLab(lesson, c, stopped),
        },
        Of("stop", "Closes the lesson, and leaves the lab as it is.", c =>
        {
            lesson.Stop();
            c.Line("no lesson is open");
        }),
        Of("state", "Prints the open lesson and the list of all, as JSON for the live page.", c => State(lesson, c)) with
        {
            Parameters = [Parameter.Integer("known", "a version; nothing is printed while it is the current one").AsSwitch()],
        },
        Of("shot", "Prints one picture of the lesson's stage, as JSON for the live page.",
            c => c.Data(JsonNode.Parse(FrameJson.Of(lesson.ShotAt((int)c.Integer("number"))))!.AsObject())) with
        {
            Parameters = [Parameter.Integer("number", "from 0").Between(0, int.MaxValue).Or(0)],
        },
    ]);

    /// <summary>The command that a line at the prompt of <c>lab learn</c> stands for.</summary>
    public static string Expand(string line, bool isAtGoal = false) => line switch
    {
        "" => isAtGoal ? "lesson move" : "lesson next",
        [var digit] when char.IsAsciiDigit(digit) => $"lesson move {digit}",
        "solve" => "lesson next",
        [var letter] when char.IsAsciiLetter(letter) => $"lesson answer {letter}",
        "next" or "undo" or "hint" or "skip" or "show" or "play" => $"lesson {line}",
        _ when LabSubcommands.IsLabCommand(line) => $"lesson lab \"{line[3..].Replace("\\", "\\\\").Replace("\"", "\\\"").Trim()}\"",
        _ => line,
    };

    /// <exception cref="CommandFailed">The step did not come true.</exception>
    public static async Task Next(LessonSession lesson, LessonView view, Action<Output> write, CancellationToken stopped)
    {
        var before = lesson.Current.State;
        view.Show(before, await lesson.Next(write, stopped).ConfigureAwait(false));
    }

    /// <exception cref="CommandFailed">A step did not come true.</exception>
    public static async Task Play(LessonSession lesson, Action<Output> write, CancellationToken stopped)
    {
        var view = new LessonView(new OutputWriter(write), hasShortcuts: null);
        while (Open(lesson).Phase != LessonPhase.Finished)
        {
            await Next(lesson, view, write, stopped).ConfigureAwait(false);
        }
    }

    private static LessonState Open(LessonSession lesson) => lesson.Current.State ?? throw LessonSession.NoLesson();

    private static LessonView ViewOf(LessonSession lesson, OutputWriter output) => new(output, lesson.HasShortcuts);

    private static void Start(LessonSession lesson, LessonPlan plan, OutputWriter output)
    {
        var state = lesson.Start(plan);
        var view = ViewOf(lesson, output);
        view.Introduce(plan);
        view.Show(null, state);
    }

    private static async Task Move(LessonSession lesson, CommandContext c, CancellationToken stopped)
    {
        var before = Open(lesson);
        var buttons = before.Step.Goal?.Buttons ?? [];
        var line = c.TextOrNull("move") ?? LessonGoal.Wait;
        if (int.TryParse(line, CultureInfo.InvariantCulture, out var number))
        {
            line = before.Fill(buttons.ElementAtOrDefault(number - 1)?.Line ?? throw new BadInput($"No move has the number {number}."));
        }

        var state = await lesson.Move(line, Forward(c), stopped).ConfigureAwait(false);
        ViewOf(lesson, c).Show(before, state.Phase == LessonPhase.Goal ? await lesson.Ponder(stopped).ConfigureAwait(false) : state);
    }

    private static async Task RunLab(LessonSession lesson, CommandContext c, CancellationToken stopped)
    {
        var outputs = await lesson.RunLab($"lab {c.Text("command")}", stopped).ConfigureAwait(false);
        var forward = Forward(c);
        foreach (var output in outputs)
        {
            forward(output);
        }

        if (outputs[^1] is Output.Exit { Code: not ExitCode.Success and var code })
        {
            throw new CommandFailed($"It ended with exit code {code}.");
        }
    }

    private static void State(LessonSession lesson, CommandContext c)
    {
        var (state, version) = lesson.Current;
        if (c.IntegerOrNull("known") == version)
        {
            return;
        }

        c.Data(new JsonObject
        {
            ["version"] = version,
            ["lesson"] = state is null ? null : LessonJson.Of(state, AlgorithmIndex.Course.After(state.Plan)?.Name),
            ["lessons"] = new JsonArray([.. AlgorithmIndex.Course.All.Select(plan => new JsonObject
            {
                ["name"] = plan.Name,
                ["title"] = plan.Title,
                ["whyNot"] = lesson.WhyNot(plan),
            })]),
        });
    }

    private static Command Of(string name, string description, Action<CommandContext> work) => new(name, description)
    {
        Example = $"lesson {name}",
        Handler = Command.AtOnce(work),
    };

    /// <summary>Passes on the output of another command. Its errors and its end are not those of this one.</summary>
    private static Action<Output> Forward(CommandContext c) => output =>
    {
        if (output is not Output.Exit)
        {
            c.Repeat(output is Output.Error error ? new Output.Line([Cell.Bad(error.Sentence)]) : output);
        }
    };
}
