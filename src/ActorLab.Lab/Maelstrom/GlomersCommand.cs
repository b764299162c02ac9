using System.CommandLine;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab glomers</c>.</summary>
internal static class GlomersCommand
{
    private const int MaxRemarkLetters = 70;

    private static readonly Argument<string> Name = new("challenge")
    {
        Arity = ArgumentArity.ZeroOrOne,
        Description = "Such as 3d; without one, all are listed",
    };

    /// <summary>They are passed on to each run.</summary>
    private static readonly Option<string>[] Valued = [ProgramSwitches.Bin, MaelstromSwitches.Seed, MaelstromSwitches.Store];

    public static Command Build()
    {
        var command = new Command(
            "glomers",
            "Run one of the Gossip Glomers challenges on your program and check its limits, or show which are passed.\n\n"
            + "Exit code: 0 passed; 1 not passed; 2 bad input; 3 undecided.") { Name };
        command.AddAll([.. Valued, ProgramSwitches.Lenient, ProgramSwitches.Arguments]);
        command.SetAction(Run);
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var io = PbmIo.OfProcess();
        var renderer = Renderers.For(io, json: false);
        var output = new OutputWriter(renderer.Show);
        var store = new AttemptStore(parsed.GetRequiredValue(MaelstromSwitches.Store));
        var name = parsed.GetValue(Name);
        var bin = parsed.GetValue(ProgramSwitches.Bin);
        if (name is null && bin is null)
        {
            List(output, store);
            return ExitCode.Success;
        }

        var names = Challenge.All.Select(one => one.Name).ToList();
        var challenge = Challenge.All.FirstOrDefault(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new BadInput(
            name is null ? $"lab glomers needs a challenge: {string.Join(", ", names)}." : Suggest.Unknown("challenge", name, names));
        if (bin is null)
        {
            throw new BadInput($"lab glomers {challenge.Name} needs --bin, the program that each node runs.");
        }

        using var signals = new StopSignals();
        var (verdict, remark) = await Try(challenge, parsed, new TestView(renderer, io.OutIsTerminal), signals.Token).ConfigureAwait(false);
        output.Line($"Challenge {challenge.Name} is ", verdict switch
        {
            VerdictKind.Holds => Cell.Good("passed."),
            VerdictKind.Violated => Cell.Bad("not passed."),
            _ => Cell.Warn("undecided."),
        });
        if (verdict == VerdictKind.Undecided)
        {
            return ExitCode.Undecided;
        }

        store.Save(challenge, new ChallengeAttempt(verdict == VerdictKind.Holds, DateTimeOffset.Now, bin, remark));
        return verdict == VerdictKind.Holds ? ExitCode.Success : ExitCode.Failed;
    }

    /// <summary>It stops at the first run that is not valid, or misses a limit.</summary>
    private static async Task<(VerdictKind, string Remark)> Try(
        Challenge challenge, ParseResult parsed, TestView view, CancellationToken stopped)
    {
        string[] given =
        [
            .. Valued.Where(parsed.IsGiven)
                .SelectMany(option => new[] { option.Name, parsed.GetRequiredValue(option) }),
            .. parsed.GetRequiredValue(ProgramSwitches.Lenient) ? [ProgramSwitches.Lenient.Name] : Seq<string>.Empty,
            .. ProgramSwitches.ArgumentsIn(parsed).Select(ProgramSwitches.Folded),
        ];
        string? figures = null;
        foreach (var flags in challenge.Runs)
        {
            var order = MaelstromSwitches.Read(MaelstromSwitches.AddTo(new Command("test")).Parse([.. flags.Split(' '), .. given]), view);
            await order.Lab.Build(view.Progress, stopped).ConfigureAwait(false);
            view.Tell($"Challenge {challenge.Name}, {challenge.Title}: {flags}", Tone.Strong);
            order.Lab.Warnings.ToList().ForEach(warning => view.Tell(warning));
            TestRecord record;
            try
            {
                record = await MaelstromCommand.Test(order, 0, view, stopped).ConfigureAwait(false);
            }
            catch (CommandFailed e)
            {
                Array.ForEach(e.Message.Split('\n'), line => view.Tell(line, Tone.Bad));
                return (stopped.IsCancellationRequested ? VerdictKind.Undecided : VerdictKind.Violated, e.Message.Split('\n')[0]);
            }

            view.Show(record);
            var limits = figures is null && record.Verdict == VerdictKind.Holds ? LimitsOf(challenge, record.Program!) : [];
            limits.ForEach(limit => view.Tell($"{(limit.IsMet ? "met" : "missed"),-12}{limit.Text}", limit.IsMet ? Tone.Good : Tone.Bad));
            view.Tell("");
            if (record.Verdict != VerdictKind.Holds || limits.Exists(limit => !limit.IsMet))
            {
                // Late messages raise the latencies, and make nodes retry.
                var missed = record.Program!.WasLate ? VerdictKind.Undecided : VerdictKind.Violated;
                return limits.Count > 0 ? (missed, limits.Find(limit => !limit.IsMet).Text) : (record.Verdict, record.Sentence);
            }

            figures ??= FiguresOf(record.Program!);
        }

        return (VerdictKind.Holds, figures + (parsed.GetRequiredValue(ProgramSwitches.Lenient) ? "; lenient" : ""));
    }

    private static List<(string Text, bool IsMet)> LimitsOf(Challenge challenge, ProgramRecord run) =>
        [.. challenge.Check(run.MessagesPerOperation, run.StableMedianMillis, run.StableMaxMillis)];

    private static string FiguresOf(ProgramRecord run) => $"{run.MessagesPerOperation:0.#} messages an operation"
        + (run.StableMedianMillis is { } median ? $"; median {median} ms, maximum {run.StableMaxMillis} ms" : "");

    private static void List(OutputWriter output, AttemptStore store)
    {
        var attempts = Challenge.All.Select(challenge => (Challenge: challenge, Last: store.Find(challenge))).ToList();
        output.Table(
            ["challenge", "about", "last attempt", "program", "remark"],
            attempts.Select(one => new Cell[]
            {
                Cell.Strong(one.Challenge.Name), one.Challenge.Title,
                one.Last is not { } last ? Cell.Dim("none")
                : last.IsPassed ? Cell.Good($"passed {last.At:yyyy-MM-dd}")
                : Cell.Bad($"failed {last.At:yyyy-MM-dd}"),
                SafeText.Shorten(one.Last?.Bin ?? "", MaxRemarkLetters), SafeText.Shorten(one.Last?.Remark ?? "", MaxRemarkLetters),
            }));
        var next = attempts.FirstOrDefault(one => one.Last?.IsPassed != true).Challenge;
        output.Line($"{attempts.Count(one => one.Last?.IsPassed == true)} of {attempts.Count} are passed."
            + (next is null ? "" : $" Next: lab glomers {next.Name} --bin ./node"));
    }
}
