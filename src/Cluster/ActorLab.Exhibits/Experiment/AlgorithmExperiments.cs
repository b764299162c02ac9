using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Casper;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Algorithms.Transactions;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>The experiments that algorithms bring.</summary>
internal static class AlgorithmExperiments
{
    /// <summary>These need processes or tasks, which the project of the algorithms never sees. So they are tied to theirs here.</summary>
    private static IEnumerable<(Algorithm Owner, IExperiment Experiment)> OfClassics =>
    [
        (QuorumAlgorithm.Value, new CapExperiment()),
        (QuorumAlgorithm.Value, new PacelcExperiment()),
        (ChainAlgorithm.Value, new DoubleSpendExperiment()),
        (ChainAlgorithm.Value, new SelfishMiningExperiment()),
        (StakeAlgorithm.Value, new FinalityExperiment()),
        (TxAlgorithm.Value, new IsolationExperiment()),
        (TxAlgorithm.Value, new ResolverExperiment()),
        (BenOrAlgorithm.Value, new BenOrExperiment()),
        (SharedCoinAlgorithm.Value, new SharedCoinExperiment()),
    ];

    /// <summary>
    /// A classic is known by its first family, so it keeps its experiments when a program adds a mutant or an alias to it.
    /// </summary>
    /// <exception cref="BadInput">One is declared wrongly, or two have the same name.</exception>
    public static IReadOnlyList<IExperiment> Of(Seq<Algorithm> algorithms)
    {
        IReadOnlyList<IExperiment> all =
        [
            .. (algorithms.IsEmpty ? [] : OfClassics).Where(one => algorithms.Any(known => known.Families.Contains(one.Owner.Families[0])))
                .Select(one => one.Experiment),
            .. algorithms.SelectMany(algorithm => algorithm.Experiments).Select(declared => new OwnExperiment(declared)),
        ];
        return all.CountBy(one => one.Name).FirstOrDefault(same => same.Value > 1).Key is { } twice
            ? throw new BadInput($"Two experiments are called \"{twice}\". Rename one of them.")
            : all;
    }
}
