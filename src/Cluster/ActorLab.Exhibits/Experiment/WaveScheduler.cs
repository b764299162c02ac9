using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Exhibits.Experiment;

/// <param name="Rounds">The round in which the last process decided.</param>
/// <param name="Messages">How many were sent.</param>
internal sealed record ConsensusCost(double Rounds, double Messages);

/// <summary>
/// Runs Ben-Or once. It delivers all messages that are in flight, then all that those caused, and so on. A process acts on the first
/// n - t of a step, so the order within a wave decides what it hears.
/// </summary>
/// <param name="role">Ben-Or with either kind of coin.</param>
/// <param name="processes">Where it runs.</param>
/// <param name="t">How many messages of a step a process does not wait for.</param>
/// <param name="isAdversary">
/// Whether it delivers the rarer value first, to hide a majority, and hides the first t local coins from all the other processes, to split
/// the shared coin. Otherwise the order is random.
/// </param>
/// <param name="seed">Of the coins and the order.</param>
internal sealed class WaveScheduler(RoleBinding role, Seq<Address> processes, int t, bool isAdversary, int seed) : IChoices
{
    private readonly Dictionary<Address, object> _states = [];
    private List<(Address From, Effect.Send Send)> _wave = [];
    private readonly RandomStream _dice = RandomStream.Named(seed, "shared-coin");
    private int _rounds;

    public int Next(int options) => _dice.Next(options);

    public ConsensusCost Run()
    {
        foreach (var process in processes)
        {
            _states[process] = role.Boot(ConsensusDisk.Empty, ContextOf(process)).State;
            Keep(process, role.Expire(_states[process], Inputs.Begin, ContextOf(process)));
        }

        var messages = 0;
        while (_wave.Count > 0)
        {
            var wave = _wave;
            _wave = [];
            messages += wave.Count;
            var reports = wave.Select(one => SaidIn(one.Send.Message)).OfType<BenOrMessage.Report>().ToList();
            var rarer = 2 * reports.Sum(report => report.Value) < reports.Count ? 1 : 0;
            foreach (var (from, send) in wave.OrderBy(one => (IsPreferred(one.From, one.Send, rarer) ? 0 : 1, Next(int.MaxValue))))
            {
                Keep(send.To, role.Receive(_states[send.To], from, send.Message, ContextOf(send.To)));
            }
        }

        Invariant.Require(_states.Values.All(state => ((IConsensusState)state).Disk.Decided is not null), "every process decides");
        return new ConsensusCost(_rounds, messages);
    }

    private static BenOrMessage? SaidIn(object message) => message as BenOrMessage ?? (message as CoinMessage.OfBenOr)?.Message;

    private bool IsPreferred(Address sender, Effect.Send send, int rarer) => isAdversary && SaidIn(send.Message) switch
    {
        BenOrMessage.Report report => report.Value == rarer,
        BenOrMessage.Proposal proposal => proposal.Value is null,
        _ => processes.Take(t).Contains(sender) == processes.Take(t).Contains(send.To),
    };

    private TurnContext ContextOf(Address process) => new(process, this, () => default);

    private void Keep(Address process, Step step)
    {
        _states[process] = step.State;
        _wave.AddRange(step.Effects.OfType<Effect.Send>().Select(send => (process, send)));
        if (((IConsensusState)step.State).Disk.Decided is null)
        {
            return;
        }

        // A process that decides sends its report for the next round.
        foreach (var report in step.Effects.OfType<Effect.Send>().Select(send => SaidIn(send.Message)).OfType<BenOrMessage.Report>())
        {
            _rounds = Math.Max(_rounds, report.Round - 1);
        }
    }
}
