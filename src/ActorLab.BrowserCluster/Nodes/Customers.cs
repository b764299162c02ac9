using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Bank;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>The steady load. What is asked when depends only on the seed, so two runs with different settings can be compared.</summary>
internal sealed class Customers
{
    private const string Tickets = "tickets";
    private const int FirstAccounts = 30;

    /// <summary>A node gives up sooner, unless it is paused or dead.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3.5);

    /// <summary>Customers wait this long for all nodes. If they came at once, the first node would get all shards.</summary>
    private static readonly TimeSpan OpensBy = TimeSpan.FromSeconds(15);

    private readonly EventLoop _loop;
    private readonly ClusterSetup _setup;
    private readonly AppWatch _watch;
    private Dice _dice;
    private bool _hasOpened;

    public Customers(EventLoop loop, ClusterSetup setup, AppWatch watch)
    {
        _loop = loop;
        _setup = setup;
        _watch = watch;
        _dice = new Dice(~(ulong)setup.Seed);
        if (setup.Rate > 0)
        {
            Arrive();
        }
    }

    /// <summary>The nodes to which a load balancer would send requests.</summary>
    public List<RunningNode> Serving { get; set; } = [];

    private static async Task<long> Visit(Branch branch)
    {
        await branch.CountVisit().ConfigureAwait(false);
        return await branch.KnownVisits().ConfigureAwait(false);
    }

    private void Arrive()
    {
        _loop.After(TimeSpan.FromSeconds(1.0 / _setup.Rate), _loop.Driver, Arrive);
        var node = Serving.ElementAtOrDefault((int)_dice.Below(Serving.Count));
        var errand = Draw();
        if (!_hasOpened && (Serving.Count >= _setup.Nodes || _loop.Now >= OpensBy))
        {
            Open();
        }

        if (_hasOpened)
        {
            Send(node, errand);
        }
    }

    /// <summary>The first accounts are read at once, so that the shards have their places before a fault comes.</summary>
    private void Open()
    {
        _hasOpened = true;
        for (var number = 0; number < Math.Min(_setup.Accounts, FirstAccounts) && Serving.Count > 0; number++)
        {
            var node = Serving[number % Serving.Count];
            var account = $"account-{number}";
            _loop.After(TimeSpan.FromMilliseconds(50 * number), node.Process, () => node.Branch!.BalanceOf(account));
        }
    }

    private Errand Draw()
    {
        var account = $"account-{_dice.Below(_setup.Accounts)}";
        var amount = 1 + _dice.Below(9);
        return _dice.Below(12) switch
        {
            < 4 when !_watch.IsInDoubt(account) => new($"add {account} {amount}", account, amount, bank => bank.Deposit(account, amount)),
            < 7 => new($"read {account}", account, null, bank => bank.BalanceOf(account)),
            < 9 when !_watch.IsInDoubt(Tickets) => new($"add {Tickets} 1", Tickets, 1, bank => bank.TakeTicket()),
            < 10 => new($"read {Tickets}", Tickets, null, bank => bank.LastTicket()),
            10 => new("visit", null, null, Visit),
            _ => new("display", null, null, bank => bank.DisplayedTicket()),
        };
    }

    private void Send(RunningNode? node, Errand errand)
    {
        var request = new WatchedRequest(node?.Name ?? "", errand.Text) { Key = errand.Key, Adds = errand.Adds };
        var pending = _watch.Begin(request, Reported.Now);
        var hasEnded = false;
        if (node is null)
        {
            End(Outcome.Failed, "No node is up.");
            return;
        }

        _loop.After(Patience, _loop.Driver, () => End(Outcome.Unknown, $"{node.Name} did not answer."));
        _loop.Post(node.Process, new Action(() => errand.Ask(node.Branch!).ContinueWith(Hear, TaskScheduler.Default)));

        void Hear(Task<long> answer)
        {
            if (answer.IsCompletedSuccessfully)
            {
                End(Outcome.Ok, $"{answer.Result}", answer.Result);
            }
            else
            {
                End(Outcome.Unknown, answer.Exception?.GetBaseException().Message ?? "It was cancelled.");
            }
        }

        void End(Outcome outcome, string text, long? reply = null)
        {
            if (!hasEnded)
            {
                hasEnded = true;
                _watch.End(pending, Reported.Now, outcome, text, reply);
            }
        }
    }

    private sealed record Errand(string Text, string? Key, long? Adds, Func<Branch, Task<long>> Ask);
}
