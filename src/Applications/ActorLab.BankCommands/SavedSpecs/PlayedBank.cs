using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.BankCommands;

/// <summary>A played run of the bank, or of another application with a class <c>Branch</c>.</summary>
/// <param name="Nodes">How many started.</param>
/// <param name="Requests">The methods that its <c>Branch</c> has.</param>
/// <param name="Steps">In order of time.</param>
/// <param name="Broken">The properties that the run broke.</param>
/// <param name="Hocon">The user's own settings; null for none.</param>
internal sealed record PlayedBank(int Nodes, Seq<string> Requests, List<PlayedStep> Steps, Seq<string> Broken, string? Hocon = null)
{
    private const string Name = "SavedBankSpec";

    /// <summary>The part of every such spec that checks the answers.</summary>
    private const string Ledger = """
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

                    total = await Try(branch => Read(branch, key));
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

    public bool HasAccounts => Requests.Contains("Deposit") && Requests.Contains("BalanceOf");

    public bool HasTickets => Requests.Contains("TakeTickets") && Requests.Contains("LastTicket");

    /// <exception cref="BadInput">No spec could assert anything about this application.</exception>
    public SavedSpec ToSpec(XunitVersion xunit)
    {
        if (!HasAccounts && !HasTickets)
        {
            throw new BadInput("A spec would have nothing to assert: Branch needs Deposit and BalanceOf, or TakeTickets and LastTicket.");
        }

        var script = new SpecScript(NodeId.Range(Nodes));
        new BankSteps(this, script).Write();
        var steps = script.ToText();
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
                });

            {{Customers()}}{{(steps.Contains("ServeQueue()", StringComparison.Ordinal) ? Queue() : "")}}{{Recovery()}}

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

    private string Queue() => $$"""


            /// <summary>Customers queue at one actor, and no fault excuses a missing answer.</summary>
            private async Task ServeQueue()
            {
                var requests = Enumerable.Range(0, 5).Select(_ => {{(HasAccounts ? "Deposit(\"account-0\", 1)" : "TakeTickets(1)")}});
                var unanswered = (await Task.WhenAll(requests)).Count(isAnswered => !isAnswered);
                Assert.True(unanswered == 0, $"{{BankProperties.Answers}} is broken. {unanswered} of 5 got no answer.");
            }
        """;

    private string Recovery()
    {
        if (!Broken.Contains(BankProperties.Recovery))
        {
            return "";
        }

        List<string> checks = [];
        if (HasAccounts)
        {
            checks.Add("""var accounts = _possible.Keys.Except(["tickets"]).ToList();""");
            checks.Add("await Task.WhenAll(accounts.Select(account => Await(account, () => Deposit(account, 1))));");
        }

        if (HasTickets)
        {
            checks.Add("""await Await("TakeTickets", () => TakeTickets(1));""");
        }

        checks.AddRange(Requests.Intersect(["Visit", "KnownVisits", "DisplayedTicket"])
            .Select(name => $"await Await(\"{name}\", async () => await Try(branch => branch.{name}()) is not null);"));
        return $$"""


                /// <summary>No fault is in force, so each kind of request must be answered on this node.</summary>
                private async Task AssertRecovery()
                {
                    {{string.Join("\n        ", checks)}}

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
    }

    private string Customers()
    {
        List<string> writes = [];
        List<string> methods = [];
        if (HasAccounts)
        {
            writes.Add(""".. Enumerable.Range(0, 30).Select(number => Deposit($"account-{number}", amount))""");
            methods.Add("private Task<bool> Deposit(string account, long amount) => "
                + "Add(account, amount, branch => branch.Deposit(account, amount));");
        }

        if (HasTickets)
        {
            writes.Add("TakeTickets(amount)");
            methods.Add("""private Task<bool> TakeTickets(long count) => Add("tickets", count, branch => branch.TakeTickets(count));""");
        }

        var read = (HasAccounts, HasTickets) switch
        {
            (true, true) => """key == "tickets" ? branch.LastTicket() : branch.BalanceOf(key)""",
            (true, false) => "branch.BalanceOf(key)",
            _ => "branch.LastTicket()",
        };
        return $$"""
                /// <summary>Stands for the steady load. It writes everywhere, so a fault finds a write wherever the actors live.</summary>
                private Task ServeCustomers()
                {
                    var amount = Interlocked.Increment(ref _lastAmount);
                    return TestConductor.IsUp(Myself)
                        ? Task.WhenAll([{{string.Join(", ", writes)}}])
                        : Task.CompletedTask;
                }

                {{string.Join("\n\n    ", methods)}}

                private static Task<long> Read(Branch branch, string key) => {{read}};
            """;
    }
}
