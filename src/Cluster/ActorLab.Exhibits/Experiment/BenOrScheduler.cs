using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Exhibits.Experiment;

/// <summary>
/// Runs protocol A step by step, choosing which N - t messages each process hears. What the process makes of them is asked of
/// <see cref="BenOrProcess"/> once for each case and remembered, because an adversary drags nine processes through hundreds of rounds.
/// </summary>
/// <param name="n">The number of processes; t is as large as it may be.</param>
/// <param name="isAdversary">Whether it looks at the values, and so at the coins, before it chooses. Otherwise it chooses at random.</param>
internal sealed class BenOrScheduler(int n, bool isAdversary)
{
    /// <summary>The paper's "?", beside the values 0 and 1.</summary>
    private const int Undecided = 2;

    private readonly (int Value, bool Decides)?[,,,,] _outcomes = new (int, bool)?[2, 3, n + 1, n + 1, 2];

    public int T => (n - 1) / 2;

    /// <summary>The round in which the last process decides, from the inputs 0, 1, 0, 1 and so on.</summary>
    public int Rounds(long seed)
    {
        var dice = RandomStream.Named(seed, "ben-or");
        var (values, decided) = (Enumerable.Range(0, n).Select(i => i % 2).ToArray(), new bool[n]);
        var round = 0;
        for (; decided.Contains(false); round++)
        {
            Step(BenOrStep.Reports, values, decided, dice);
            Step(BenOrStep.Proposals, values, decided, dice);
        }

        return round;
    }

    private void Step(BenOrStep step, Span<int> values, bool[] decided, RandomStream dice)
    {
        ReadOnlySpan<int> sent = [values.Count(0), values.Count(1), values.Count(Undecided)];
        for (var i = 0; i < n; i++)
        {
            if (!decided[i])
            {
                var (own, (zeros, ones), coin) = (values[i], Deliver(sent, values[i], dice), dice.Next(2));
                (values[i], decided[i]) = _outcomes[(int)step, own, zeros, ones, coin] ??= Ask(step, own, zeros, ones, coin);
            }
        }
    }

    /// <summary>How many of the messages that a process hears from others say 0, and how many say 1.</summary>
    private (int Zeros, int Ones) Deliver(ReadOnlySpan<int> sent, int own, RandomStream dice)
    {
        Span<int> left = [sent[0], sent[1], sent[Undecided]];
        Span<int> heard = [0, 0, 0];
        left[own]--;
        for (var count = 1; count < n - T; count++)
        {
            var value = isAdversary ? MostConfusing(left, own) : Drawn(left, dice.Next(n - count));
            left[value]--;
            heard[value]++;
        }

        return (heard[0], heard[1]);
    }

    /// <summary>A majority takes all N - t reports, so one that differs from the process's own is enough to make it toss again.</summary>
    private static int MostConfusing(ReadOnlySpan<int> left, int own) =>
        left[Undecided] > 0 ? Undecided : left[0] > 0 && (own != 0 || left[1] == 0) ? 0 : 1;

    private static int Drawn(ReadOnlySpan<int> left, int lot) => lot < left[0] ? 0 : lot < left[0] + left[1] ? 1 : Undecided;

    private (int Value, bool Decides) Ask(BenOrStep step, int own, int zeros, int ones, int coin)
    {
        Seq<Address> processes = [.. NodeId.Range(n).Select(node => new Address(node, "process"))];
        var role = RoleBinding.Of(new BenOrProcess(processes, T, [coin], []));
        var context = new TurnContext(processes[0], RandomStream.Named(0, "unused"), () => default);
        var at = new Position(1, step);
        var state = new BenOrState(ConsensusDisk.Empty, false, at, Map.Of((at, Map.Of((context.Self, own == Undecided ? null : (int?)own)))));
        for (var i = 1; i < n - T; i++)
        {
            int? value = i <= zeros ? 0 : i <= zeros + ones ? 1 : null;
            BenOrMessage message = step == BenOrStep.Reports ? new BenOrMessage.Report(1, value!.Value) : new BenOrMessage.Proposal(1, value);
            state = (BenOrState)role.Receive(state, processes[i], message, context).State;
        }

        return state.Disk.Decided is { } decision ? (decision, true) : (state.Heard[state.At!.Value][context.Self] ?? Undecided, false);
    }
}
