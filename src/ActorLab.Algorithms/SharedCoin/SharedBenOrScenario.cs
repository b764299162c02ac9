using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>Ben-Or's protocol A with the shared coin. It is safe for n > 2t with any coin, and fast for n > 3t with this one.</summary>
internal static class SharedBenOrScenario
{
    private const string Name = "ben-or-shared";

    public static readonly ScenarioFamily Family = new(
        Name, "Ben-Or's consensus with a shared coin in the place of the local ones.",
        [
            new ScenarioParameter("processes", "how many processes", 3, 2, 9),
            new ScenarioParameter("t", "how many may crash; safe for processes > 2t, and fast for processes > 3t", 1, 0, 4),
            SplitInputs.Ones with { Default = 1 },
            new ScenarioParameter("rounds", "how many rounds the checker explores", 2, 1, 9),
        ],
        With)
    {
        Paper = CoinScenario.Family.Paper,
    };

    private static Scenario With(ScenarioArguments given)
    {
        var (coin, rounds) = (new Coin(CoinScenario.NodesOf(given), given["t"]), given["rounds"]);
        var inputs = SplitInputs.Of(given, coin.Nodes.Count);
        var process = RoleBinding.Of(new SharedBenOr(coin, inputs));
        var goals = Seq.Of(ConsensusProperties.ZeroIsDecided, ConsensusProperties.OneIsDecided)
            .Where((_, value) => CanDecide(value, inputs, coin.T, rounds)).ToSeq();
        if (goals.IsEmpty)
        {
            throw new FormatException("As many inputs are 0 as 1, so nothing can be decided in one round: choose rounds=2 or more.");
        }

        return new Scenario
        {
            Name = Name,
            Illustration = CoinFigures.Illustration,
            Placements = [.. coin.Nodes.Select(node => new Placement(MeetingForm.MemberAt(node), process))],
            Properties = Seq.Of(ConsensusProperties.Agreement, ConsensusProperties.Validity)
                .AlsoAssuming(Premises.EnoughNodes(coin.Nodes.Count, 2, coin.T)).AddRange(goals),
            ValidEnd = ValidEnds.Fulfilling(ConsensusProperties.All),
            Network = new Network(NoOpDeliversVanish: true),
            Decision = ConsensusProperties.DecisionOf,
            Constraint = world => IsWithin(world, rounds),
        };
    }

    /// <summary>
    /// A value without a majority of the inputs needs the coin, and so a second round. Nobody uses the coin if the other value has a
    /// majority even without t of its reports.
    /// </summary>
    private static bool CanDecide(int value, Seq<int> inputs, int t, int rounds)
    {
        var (n, holders) = (inputs.Count, inputs.Count(input => input == value));
        return inputs.IsEmpty || 2 * holders > n || (holders > 0 && rounds > 1 && 2 * (n - holders - t) <= n);
    }

    private static bool IsWithin(IWorld world, int rounds)
    {
        var open = world.Running<SharedBenOrState>().Select(one => one.State).Where(state => state.BenOr.At is not null).ToList();
        return (open.Count == 0 || open.Exists(state => state.BenOr.At!.Value.Round <= rounds))
            && CoinScenario.TakeTurns(open.Select(ProgressOf));
    }

    /// <summary>A round has four steps: reports, local coins, sets and proposals.</summary>
    private static (int Step, int Heard, int Early) ProgressOf(SharedBenOrState state)
    {
        var at = state.BenOr.At!.Value;
        var (step, heard, early) = CoinScenario.ProgressOf(state.TossOf(at.Round));
        heard += Math.Max(0, state.BenOr.Heard.Find(at).Count - 1);
        early += state.Held.Count + state.Tosses.Keys.Count(round => round > at.Round) + state.BenOr.Heard.Keys.Count(later => later > at);
        return (at.Round == 0 ? 3 : (4 * at.Round) + step, heard, early);
    }
}
