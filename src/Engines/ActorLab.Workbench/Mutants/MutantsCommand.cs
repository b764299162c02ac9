using System.CommandLine;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Catches = System.Collections.Generic.IReadOnlyDictionary<ActorLab.Workbench.Instrument, ActorLab.Workbench.Catch>;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab mutants</c>.</summary>
public static class MutantsCommand
{
    private static readonly Argument<string> Algorithm = new("algorithm") { Arity = ArgumentArity.ZeroOrOne, Description = "Only its mutants, or one of them, such as raft:forgets-its-vote" };
    private static readonly Option<string[]> By = new("--by") { Description = "Which tool: checker (lab check), simulator (lab simulate) or judge (lab judge); all if not given; repeatable", HelpName = "NAME" };
    private static readonly Option<int> Seeds = Switches.Number("--runs", "How many runs the simulator may try", 1_000, 1, 100_000);
    private static readonly Option<bool> Any = Switches.Flag("--any", "For each mutant, stop at the first tool that catches it");
    private static readonly Option<string> ShrinkTime =
        RunSwitches.ShrinkTime("shrinking each run that catches a mutant", $"{SeedBudget.UsualShrinkSeconds}s");
    private static readonly Option<bool> Json = Switches.Flag("--json", "One line of JSON for each mutant instead");

    public static Command Build(AlgorithmSet algorithms, SpreadSwitch<MutantTrial, Catches> spread, PbmIo? io = null)
    {
        var command = new Command(
            "mutants",
            "Break algorithms on purpose and see what catches it: every mutant against lab check, lab simulate and lab judge.\n"
            + "Exit code: 0 all are caught by a property that should; 1 one survives; 2 bad input; 3 interrupted, or an uncaught mutant was not fully checked.");
        command.Arguments.Add(Algorithm);
        command.AddAll([By, Seeds, Any, ShrinkTime, Json, .. spread.Options]);
        command.SetAction(parsed => Run(algorithms, spread, parsed, io ?? PbmIo.OfProcess()));
        return command;
    }

    private static int Run(AlgorithmSet algorithms, SpreadSwitch<MutantTrial, Catches> spread, ParseResult parsed, PbmIo io)
    {
        var mutants = Asked(algorithms, parsed.GetValue(Algorithm));
        var instruments = Instruments(parsed.GetValue(By) ?? []);
        using var signals = new StopSignals();
        var view = new MutantsView(Renderers.For(io, json: false), parsed.GetRequiredValue(Json)) { FullName = algorithms.FullName };
        var budget = new SeedBudget(parsed.GetRequiredValue(Seeds)) { ShrinkTime = parsed.TimeOrZero(ShrinkTime) };
        var trials = mutants.Select(mutant => new MutantTrial(mutant.Family.Name, instruments, budget, parsed.GetRequiredValue(Any)))
            .ToList();
        var rows = spread.Read(parsed, null) is { } share
            ? TrySpread(mutants, trials, view, share, signals.Token)
            : TryHere(algorithms, mutants, trials, view, signals.Token);
        view.Show(rows, instruments);
        return rows.Count < mutants.Count ? ExitCode.Undecided : ExitOf(rows);
    }

    /// <summary>A machine takes a whole mutant: which seeds are tried depends on what the earlier ones found.</summary>
    private static List<MatrixRow> TrySpread(
        IReadOnlyList<Mutant> mutants, List<MutantTrial> trials, MutantsView view, ShareWork<MutantTrial, Catches> share,
        CancellationToken stopped)
    {
        var rows = new SortedList<int, MatrixRow>();
        var work = new DivisibleWork<MutantTrial, Catches>(mutants.Count, MaxPerJob: 1, (index, _) => trials[index], (index, catches) =>
        {
            rows.Add(index, new MatrixRow(mutants[index], catches));
            view.Trying(mutants[index], rows.Count, mutants.Count);
        });
        share(work, Environment.ProcessorCount, stopped);
        return [.. rows.Values];
    }

    private static List<MatrixRow> TryHere(
        AlgorithmSet algorithms, IReadOnlyList<Mutant> mutants, List<MutantTrial> trials, MutantsView view, CancellationToken stopped)
    {
        var rows = new List<MatrixRow>();
        try
        {
            foreach (var (mutant, trial) in mutants.Zip(trials))
            {
                view.Trying(mutant, rows.Count, mutants.Count);
                rows.Add(new MatrixRow(mutant, trial.Run(algorithms, stopped)));
            }
        }
        catch (OperationCanceledException)
        {
            // The rows so far are shown.
        }

        return rows;
    }

    /// <summary>A program without mutants has no survivor, so it passes.</summary>
    public static int ExitOf(IEnumerable<MatrixRow> rows) => rows.Select(row => row.Verdict).Append(VerdictKind.Holds).Worst().ToExitCode();

    public static IReadOnlyList<Mutant> Asked(AlgorithmSet algorithms, string? name)
    {
        if (name is null)
        {
            return algorithms.Mutants;
        }

        var family = algorithms.FamilyName(name);
        var asked = algorithms.Mutants.Where(mutant =>
            mutant.Family.Name == family || AlgorithmSet.OriginalOf(mutant) == family).ToList();
        return asked.Count > 0 ? asked : throw new BadInput(Suggest.Unknown(
            "algorithm with mutants", name,
            algorithms.Mutants.Select(AlgorithmSet.OriginalOf).Distinct()
                .Concat(name.Contains(':') ? algorithms.Mutants.Select(mutant => mutant.Family.Name) : [])));
    }

    private static Instrument[] Instruments(string[] names)
    {
        var known = Enum.GetValues<Instrument>();
        return names.Length == 0
            ? known
            : [.. names.Select(name => Enum.TryParse<Instrument>(name, ignoreCase: true, out var one) && !int.TryParse(name, out _)
                ? one
                : throw new BadInput(Suggest.Unknown("instrument", name, known.Select(instrument => instrument.ToString().ToLowerInvariant())))).Distinct()];
    }
}

/// <summary>The kill matrix as people and programs read it.</summary>
internal sealed class MutantsView(IRenderer renderer, bool json)
{
    private readonly bool _isLive = !System.Console.IsErrorRedirected;

    /// <summary>Gives the name that people read. JSON has the stored one.</summary>
    public Func<string, string> FullName { get; init; } = name => name;

    public void Trying(Mutant mutant, int done, int all)
    {
        if (_isLive)
        {
            System.Console.Error.Write($"\r{done} of {all}: {FullName(mutant.Family.Name)}\u001b[K");
        }
    }

    public void Show(List<MatrixRow> rows, Instrument[] instruments)
    {
        if (_isLive)
        {
            System.Console.Error.Write("\r\u001b[K");
        }

        if (json)
        {
            rows.ForEach(Write);
            return;
        }

        renderer.Show(new Output.Table(
            ["mutant", .. instruments.Select(one => (Column)one.ToString().ToLowerInvariant())],
            [.. rows.Select(row => (Cell[])[Cell.Strong(NameOf(row)), .. instruments.Select(one => CellOf(row, one))])]));
        foreach (var row in rows)
        {
            renderer.Show(new Output.Line([
                row.IsUndecided ? Cell.Warn($"{NameOf(row)} is undecided.")
                : row.Survives ? Cell.Bad($"{NameOf(row)} survives{Overrides(row.Mutant)}.")
                : Cell.Strong(NameOf(row)),
                $"  gives up: {row.Mutant.GivesUp} ({row.Mutant.Where})"]));
            foreach (var doubt in row.IsUndecided ? row.Catches.Values.Select(one => one.Doubt).OfType<string>() : [])
            {
                renderer.Show(new Output.Line([Cell.Warn($"  {doubt}")]));
            }

            foreach (var claim in row.Catches.Values.Select(one => one.StoppedBy).OfType<string>().Distinct())
            {
                renderer.Show(new Output.Line([Cell.Dim($"  a role's assertion that stopped runs: {claim}")]));
            }
        }
    }

    /// <summary>Where its author looks: nothing noticed what this code does otherwise.</summary>
    private static string Overrides(Mutant mutant) => mutant.Role is { } role ? $": {RoleCode.NameOf(role)} overrides {mutant.Where}" : "";

    private string NameOf(MatrixRow row) => FullName(row.Mutant.Family.Name);

    private static Cell CellOf(MatrixRow row, Instrument instrument) =>
        !row.Catches.TryGetValue(instrument, out var found) ? "-"
        : found.Property is { } property && row.IsAsExpected(property) ? Cell.Good($"{property}, {StepsOf(found)}, {found.Effort}")
        : found.Property is { } other ? Cell.Warn($"{SafeText.Shorten(other, 60)}, {StepsOfUnexpected(found)}, {found.Effort}")
        : Cell.Warn($"not in {found.Effort}{(found.Stopped > 0 ? $", of which {found.Stopped} were stopped by the role's assertion" : "")}");

    /// <summary>The simulator shrinks only what an expected property has caught.</summary>
    private static string StepsOfUnexpected(Catch found) => found.Steps == 0 ? "not shrunk" : StepsOf(found);

    private static string StepsOf(Catch found) => found is { Steps: 0, IsShortest: false }
        ? "not shrunk"
        : Counted.Of(found.Steps, "step") + (found.IsShortest ? "" : " or fewer (not fully shrunk)");

    private static void Write(MatrixRow row) => System.Console.Out.WriteLine(JsonSerializer.Serialize(
        new
        {
            Mutant = row.Mutant.Family.Name,
            row.Mutant.GivesUp,
            row.Mutant.Where,
            Role = row.Mutant.Role?.FullName,
            Breaks = row.Mutant.Breaks.ToArray(),
            row.Verdict,
            row.Survives,
            row.IsUndecided,
            Catches = row.Catches.ToDictionary(
                one => one.Key.ToString().ToLowerInvariant(),
                one => new
                {
                    one.Value.Property,
                    one.Value.Steps,
                    one.Value.IsShortest,
                    one.Value.Effort,
                    one.Value.Stopped,
                    one.Value.StoppedBy,
                    one.Value.Doubt,
                    Seconds = one.Value.Elapsed.TotalSeconds,
                }),
        },
        OutputJson.Options));
}
