using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BankCommands;

/// <summary>A played run of the bank.</summary>
/// <param name="Nodes">How many started.</param>
/// <param name="Steps">In order of time.</param>
/// <param name="Broken">The properties that the run broke.</param>
/// <param name="Hocon">The user's own settings; null for none.</param>
public sealed record PlayedBank(int Nodes, List<PlayedStep> Steps, Seq<string> Broken, string? Hocon = null)
{
    private const string Name = "SavedBankSpec";

    private const string Queue = $$"""


            /// <summary>Customers queue at one actor, and no fault excuses a missing answer.</summary>
            private async Task ServeQueue()
            {
                var requests = Enumerable.Range(0, 5).Select(_ => Deposit("account-0", 1));
                var unanswered = (await Task.WhenAll(requests)).Count(isAnswered => !isAnswered);
                Assert.True(unanswered == 0, $"{{BankProperties.Answers}} is broken. {unanswered} of 5 got no answer.");
            }
        """;

    private const string Recovery = $$"""


            /// <summary>No fault is in force, so each kind of request must be answered on this node.</summary>
            private async Task AssertRecovery()
            {
                var accounts = _possible.Keys.Except(["tickets"]).ToList();
                await Task.WhenAll(accounts.Select(account => Await(account, () => Deposit(account, 1))));
                await Await("TakeTickets", () => TakeTickets(1));
                await Await("Visit", async () => await Try(branch => branch.Visit()) is not null);
                await Await("KnownVisits", async () => await Try(branch => branch.KnownVisits()) is not null);
                await Await("DisplayedTicket", async () => await Try(branch => branch.DisplayedTicket()) is not null);

                Task Await(string what, Func<Task<bool>> isAnswered) => AwaitAssertAsync(async () =>
                {
                    if (!TestConductor.IsUp(Myself))
                    {
                        await TestConductor.RecoverAsync();
                    }

                    Assert.True(await isAnswered(), $"{{BankProperties.Recovery}} is broken. {what} does not answer.");
                }, Limit);
            }
        """;

    /// <summary>The part of every such spec that sends the requests and checks the answers.</summary>
    private const string Ledger = """
            /// <summary>Stands for the steady load. It writes everywhere, so a fault finds a write wherever the actors live.</summary>
            private Task ServeCustomers()
            {
                var amount = Interlocked.Increment(ref _lastAmount);
                return TestConductor.IsUp(Myself)
                    ? Task.WhenAll([.. Enumerable.Range(0, 30).Select(number => Deposit($"account-{number}", amount)), TakeTickets(amount)])
                    : Task.CompletedTask;
            }

            private Task<bool> Deposit(string account, long amount) => Add(account, amount, branch => branch.Deposit(account, amount));

            private Task<bool> TakeTickets(long count) => Add("tickets", count, branch => branch.TakeTickets(count));

            /// <summary>A write without an answer may or may not have taken effect, so both totals stay possible.</summary>
            private async Task<bool> Add(string key, long amount, Func<Branch, Task<long>> write)
            {
                var isAcknowledged = await Try(write) is not null;
                lock (_possible)
                {
                    var before = _possible.GetValueOrDefault(key, [0]);
                    var after = before.Select(total => total + amount);
                    _possible[key] = [.. isAcknowledged ? after : before.Union(after)];
                }

                return isAcknowledged;
            }

            private async Task Check(string key, bool mustAnswer)
            {
                var possible = _possible.GetValueOrDefault(key, [0]);
                long? total = null;
                await AwaitAssertAsync(async () =>
                {
                    if (mustAnswer && !TestConductor.IsUp(Myself))
                    {
                        await TestConductor.RecoverAsync(); // The resolver can down a node well after a fault has ended.
                    }

                    total = await Try(branch => key == "tickets" ? branch.LastTicket() : branch.BalanceOf(key));
                    Assert.True(total is not null || !mustAnswer, $"{key} does not answer.");
                }, Limit);
                Assert.True(
                    total is null || possible.Contains(total.Value),
                    $"A write was lost or repeated: {key} is {total}, and must be {string.Join(" or ", possible)}.");
                lock (_possible)
                {
                    // Without faults, a total only grows. A smaller one that stayed possible could hide a later loss.
                    _possible[key] = [.. possible.Where(other => !mustAnswer || other >= total)];
                }
            }

            /// <summary>Returns null if the request fails, or this node is down.</summary>
            private async Task<long?> Try(Func<Branch, Task<long>> request)
            {
                try
                {
                    return Branches.TryGetValue(Sys, out var branch) ? await request(branch) : null;
                }
                catch (Exception)
                {
                    return null;
                }
            }
        """;

    /// <summary>From when, in microseconds, the run required an answer to every request; null if it never did.</summary>
    public long? AnswersFrom { get; init; }

    /// <summary>The settings of single nodes, a line each.</summary>
    public Map<NodeId, Seq<string>> NodeHocon { get; init; }

    public SavedSpec ToSpec(XunitVersion xunit)
    {
        var script = new SpecScript(NodeId.Range(Nodes));
        new BankSteps(this, script).Write();
        var steps = script.ToText();
        var queue = steps.Contains("ServeQueue()", StringComparison.Ordinal) ? Queue : "";
        var recovery = Broken.Contains(BankProperties.Recovery) ? Recovery : "";
        return SavedSpec.Of(Name, script, Broken, ["ActorLab.Bank", "Akka.Actor", "System.Runtime.CompilerServices"], $$"""
            public sealed class {{Name}}(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
            {
                private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);
                private static readonly ConditionalWeakTable<ActorSystem, Branch> Branches = new();

                /// <summary>For each account or counter, the totals that the answers so far allow.</summary>
                private readonly Dictionary<string, long[]> _possible = [];
                private long _lastAmount;

                private static SpecOptions Options => new()
                {
                    Nodes = {{Nodes}},
                    Actors = async system => Branches.Add(system, await Branch.Open(system)),{{Settings(script)}}
                };

                [Fact]
                public Task The_properties_hold() => RunOnAllNodesAsync(async () =>
                {
            {{steps}}
                });{{queue}}{{recovery}}

            {{Ledger}}
            }
            """, xunit);
    }

    /// <summary>An expression for HOCON, with a line of source for each of its lines.</summary>
    private static string HoconOf(IEnumerable<string> lines, string indent)
    {
        var items = string.Concat(lines.Select(line => $"\n{indent}    {Literals.Quote(line)},"));
        return $"string.Join('\\n', new string[]\n{indent}{{{items}\n{indent}}})";
    }

    private string Settings(SpecScript script)
    {
        const string Indent = "        ";
        var common = Hocon?.Split('\n', StringSplitOptions.RemoveEmptyEntries) ?? [];
        var ofNodes = NodeHocon.Select(own => $"\n{Indent}    [{script.Name(own.Key)}] = {HoconOf(own.Value, $"{Indent}    ")},");
        return (common.Length == 0 ? "" : $"\n{Indent}Config = {HoconOf(common, Indent)},")
            + (NodeHocon.IsEmpty ? "" : $"\n{Indent}NodeConfig =\n{Indent}{{{string.Concat(ofNodes)}\n{Indent}}},");
    }
}
