using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>One row of the kill matrix: see <see cref="MutantMatrix"/>.</summary>
public sealed record MutantTrial(string Name, IReadOnlyList<Instrument> Instruments, SeedBudget Budget, bool Any)
{
    public IReadOnlyDictionary<Instrument, Catch> Run(AlgorithmSet algorithms, CancellationToken stopped) => MutantMatrix.Row(
        algorithms.Mutants.FirstOrDefault(mutant => mutant.Family.Name == Name)
            ?? throw new BadInput($"There is no mutant {SafeText.Shorten(Name, 100)}."),
        Instruments, Budget, Any, stopped).Catches;
}
