using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.King;

/// <summary>Nodes with any inputs, and traitors who tell every possible lie.</summary>
internal static class KingScenario
{
    public const string Name = "king";

    public static readonly ScenarioFamily Family = new(
        Name, "The King algorithm: Byzantine agreement in f + 1 phases, with one bit in each message.",
        [
            new ScenarioParameter("n", "how many nodes", 4, 2, 9),
            new ScenarioParameter("f", "how many traitors they reckon with; the algorithm is for n > 3f", 1, 0, 3),
            new ScenarioParameter("traitors", "how many traitors there are", 1, 0, 4),
            new ScenarioParameter("first", "the number of the first traitor, whom the others follow; n1 is the first king", 1, 1, 9),
            SplitInputs.Ones,
            ScenarioParameter.Switch("silence", "traitors may also say nothing"),
        ],
        given => With(given, (realm, inputs) => new KingProcess(realm, inputs)))
    {
        Paper = "Berman, Garay and Perry, Towards Optimal Distributed Consensus, 1989",
    };

    public static Scenario With(ScenarioArguments given, Func<Realm, Seq<int>, KingProcess> process)
    {
        var (n, f, traitors, first) = (given["n"], given["f"], given["traitors"], given["first"]);
        if (f >= n)
        {
            throw new FormatException($"f={f} needs {f + 1} different kings, but there are only {n} nodes.");
        }

        if (traitors >= n)
        {
            throw new FormatException($"traitors={traitors} leaves none of {n} nodes loyal: choose 0 to {n - 1}.");
        }

        if (first + traitors - 1 > n)
        {
            throw new FormatException($"With first={first} and traitors={traitors} the last traitor is beyond n{n}: choose a lower first.");
        }

        var realm = new Realm(NodeId.Range(n), f, TimeSpan.FromMilliseconds(200));
        var loyal = realm.Nodes.Except(realm.Nodes.Skip(first - 1).Take(traitors));
        var inputs = SplitInputs.Of(given, n);
        var firstKingChooses = first == 1 && traitors >= Math.Max(1, f) && inputs.Skip(traitors).Distinct().Count() > 1;
        var faithful = RoleBinding.Of(process(realm, inputs));
        var liar = RoleBinding.Of(new KingTraitor(realm, loyal, KingTraitor.Anything, given.IsOn("silence")));
        return new Scenario
        {
            Name = Name,
            Illustration = KingFigures.Illustration,
            Placements = [.. realm.Nodes.Select(node => new Placement(MeetingForm.MemberAt(node), loyal.Contains(node) ? faithful : liar))],
            Properties = KingProperties.For(isOpen: inputs.IsEmpty || firstKingChooses).OnlyAssuming(
                new Premise(
                    $"at most {Counted.Of(f, "node is", "nodes are")} faulty",
                    (_, faults) => Premise.TooManyFaulty(traitors + loyal.Intersect(faults.Stopped).Count, n, "nodes", f)),
                Premises.EnoughNodes(n, 3, f)),
            Assumption = KingProperties.Synchrony(loyal),
            Timing = Timing.SynchronousRounds,
            RoundsCommute = true,
            ValidEnd = world => world.Running<KingState>().All(one => one.State.IsDone),
            Decision = ConsensusProperties.DecisionOf,
        };
    }
}
