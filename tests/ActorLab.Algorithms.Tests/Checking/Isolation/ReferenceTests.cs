using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Isolation;

/// <summary>The judge against references that share nothing with it. ACTORLAB_ISOLATION_SEEDS asks for a longer run.</summary>
public sealed class ReferenceTests
{
    private static readonly int Seeds = int.TryParse(Environment.GetEnvironmentVariable("ACTORLAB_ISOLATION_SEEDS"), out var seeds) ? seeds : 2000;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Tier", "CI")]
    public void Verdicts_agree_with_trying_every_execution(bool registers)
    {
        var patterns = new HashSet<string>();
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var history = Sloppy(new Random(seed), registers);
            var result = IsolationChecker.Check(history);
            if (history.Operations.All(operation => operation.Outcome != Outcome.Ok))
            {
                Assert.All(result.Holds.Values, Assert.Null);
                continue;
            }

            foreach (var level in IsolationLevel.All.Skip(1))
            {
                if (new BruteForce(history, level).Allows() != result.Holds[level])
                {
                    Assert.Fail($"Seed {seed}: the judge says {result.Holds[level]} for {level}.\n{string.Join('\n', history.Operations)}");
                }
            }

            AssertExplained(history, result, seed);
            patterns.Add(string.Concat(result.Holds.Values));
        }

        Assert.True(patterns.Count >= 9, $"Only {patterns.Count} combinations of verdicts occurred.");
    }

    /// <summary>Small random histories hardly make the search backtrack. Formulas near the threshold of satisfiability do.</summary>
    [Fact]
    public void A_history_that_encodes_a_formula_is_serializable_exactly_if_the_formula_is_satisfiable()
    {
        const int Variables = 9;
        var verdicts = new HashSet<bool>();
        for (var seed = 1; seed <= Seeds / 40; seed++)
        {
            var random = new Random(seed);
            var clauses = Enumerable.Range(0, 44).Select(_ => Enumerable.Range(0, Variables).OrderBy(_ => random.Next()).Take(3)
                .Select(variable => (Variable: variable, Value: random.Next(2))).ToArray()).ToList();
            var isSatisfiable = Enumerable.Range(0, 1 << Variables)
                .Any(bits => clauses.TrueForAll(clause => clause.Any(literal => ((bits >> literal.Variable) & 1) == literal.Value)));
            var history = Encode(clauses);
            var result = IsolationChecker.Check(history, new IsolationOptions { TimeLimit = TimeSpan.MaxValue });
            Assert.Equal((seed, isSatisfiable), (seed, result.Holds[IsolationLevel.Serializable]!.Value));
            AssertExplained(history, result, seed);
            verdicts.Add(isSatisfiable);
        }

        Assert.Equal(2, verdicts.Count);
    }

    /// <summary>Every level that is ruled out has an anomaly, and every cycle is simple, closed and made of the history's own steps.</summary>
    private static void AssertExplained(History history, IsolationResult result, int seed)
    {
        Assert.True(IsolationLevel.All.All(level => result.Holds[level] != result.Anomalies.Any(one => level.Implies(one.RulesOut))), $"Seed {seed}");
        foreach (var cycle in result.Anomalies.SelectMany(anomaly => anomaly.Cycles))
        {
            Assert.True(cycle.Count > 1 && cycle.DistinctBy(edge => edge.From).Count() == cycle.Count, $"Seed {seed}: {cycle}");
            foreach (var (i, edge) in cycle.Index())
            {
                var (from, to) = (history.Operations[edge.From], history.Operations[edge.To]);
                var isReal = edge.Kind >= DependencyKind.Session
                    ? from.CompletedAt < to.InvokedAt && (edge.Kind == DependencyKind.RealTime || from.Client == to.Client)
                    : ((Txn)from.Command).Steps.Contains(edge.Earlier) && ((Txn)to.Command).Steps.Contains(edge.Later) && edge.Earlier!.Key == edge.Later!.Key;
                Assert.True(isReal && edge.To == cycle[(i + 1) % cycle.Count].From, $"Seed {seed}: {cycle}");
            }
        }
    }

    /// <summary>Up to six transactions on stale snapshots. Now and then a read returns any value that its key ever had, or a scrambled one.</summary>
    private static History Sloppy(Random random, bool registers)
    {
        List<Map<string, Seq<string>>> committed = [default], all = [default];
        var (keys, values, planned) = (random.Next(1, 5), 0, new List<(Outcome Outcome, List<TxnStep> Steps)>());
        for (var count = random.Next(2, 7); count > 0; count--)
        {
            var (state, steps) = (committed[Math.Max(0, committed.Count - 1 - random.Next(3))], new List<TxnStep>());
            for (var length = random.Next(1, 4); length > 0; length--)
            {
                var key = $"k{random.Next(keys)}";
                steps.Add(random.Next(2) == 0 ? Read(key, state.Find(key)) : registers ? TxnStep.Write(key, $"{++values}") : TxnStep.Append(key, $"{++values}"));
                all.Add(state = BruteForce.Apply(state, steps[^1]));
            }

            planned.Add((random.Next(12) switch { 0 => Outcome.Failed, 1 => Outcome.Unknown, _ => Outcome.Ok }, steps));
            committed.Add(planned[^1].Outcome == Outcome.Failed ? committed[^1] : steps.Aggregate(committed[^1], BruteForce.Apply));
        }

        return new History([.. planned.Select((one, i) =>
        {
            var txn = new Txn([.. one.Steps.Select(step => (step.Kind, random.Next(30)) switch
            {
                (TxnStepKind.Read, < 3) => Read(step.Key, all[random.Next(all.Count)].Find(step.Key)),
                (TxnStepKind.Read, 3) => Read(step.Key, [.. committed[^1].Find(step.Key).Where(_ => random.Next(4) > 0).OrderBy(_ => random.Next(2))]),
                _ => step,
            })]);
            var start = (2 * i) + random.Next(5);
            return new HistoryOperation(Address.Parse($"n{random.Next(3)}/client"), i, txn, start, start + random.Next(6), one.Outcome, txn);
        })]);

        TxnStep Read(string key, Seq<string> value) => registers ? TxnStep.Read(key, value.LastOrDefault()) : TxnStep.ReadList(key, value);
    }

    /// <summary>
    /// A register with two writes and a read of each is a switch: one of the two reads precedes the other write. Each variable and each
    /// literal gets a switch. Cycles forbid a literal to be on against its variable, and all literals of a clause to be off.
    /// </summary>
    private static History Encode(List<(int Variable, int Value)[]> clauses)
    {
        var steps = new Dictionary<string, List<TxnStep>>();
        foreach (var (number, clause) in clauses.Index())
        {
            Forbid([.. clause.Select(literal => ($"c{number}v{literal.Variable}", 0))]);
            Array.ForEach(clause, literal => Forbid([($"c{number}v{literal.Variable}", 1), ($"v{literal.Variable}", 1 - literal.Value)]));
        }

        return new History([.. steps.Values.Select(list => new Txn([.. list]))
            .Select((txn, i) => new HistoryOperation(Address.Parse("n1/client"), i, txn, 0, 1, Outcome.Ok, txn))]);

        // Position p of a switch is the edge from the reader of p to the writer of 1 - p.
        void Forbid((string Switch, int Position)[] positions)
        {
            foreach (var (i, (name, position)) in positions.Index())
            {
                for (var value = 0; value < 2; value++)
                {
                    foreach (var (key, _) in positions)
                    {
                        steps.TryAdd($"w {key} {value}", [TxnStep.Write(key, $"{value}")]);
                        steps.TryAdd($"r {key} {value}", [TxnStep.Read(key, $"{value}")]);
                    }
                }

                var next = positions[(i + 1) % positions.Length];
                steps[$"w {name} {1 - position}"].Add(TxnStep.Write($"{name}>{next.Switch}", "1"));
                steps[$"r {next.Switch} {next.Position}"].Add(TxnStep.Read($"{name}>{next.Switch}", "1"));
            }
        }
    }
}
