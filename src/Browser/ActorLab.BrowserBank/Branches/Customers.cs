using ActorLab.Agent;
using ActorLab.Bank;
using ActorLab.BankCommands;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.BrowserBank;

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
    private readonly Func<RunningNode, Branch?> _branchOf;
    private Dice _dice;
    private bool _hasOpened;

    public Customers(EventLoop loop, ClusterSetup setup, AppWatch watch, Func<RunningNode, Branch?> branchOf)
    {
        _loop = loop;
        _setup = setup;
        _watch = watch;
        _branchOf = branchOf;
        Answers = setup.AnswersFrom is { } second ? new AnswerCheck(second) : null;
        _dice = new Dice(~(ulong)setup.Seed);
        if (setup.Rate > 0)
        {
            Arrive();
        }
    }

    /// <summary>Null outside puzzles.</summary>
    public AnswerCheck? Answers { get; }

    /// <summary>The nodes to which a load balancer would send requests.</summary>
    public List<RunningNode> Serving { get; set; } = [];

    /// <summary>Sends a request from the console, which is judged with the others.</summary>
    /// <returns>Null if no answer came in time.</returns>
    public Task<long?> Ask(RunningNode node, BankRequest request, TimeSpan limit)
    {
        var answer = new TaskCompletionSource<long?>();
        Send(node, request, limit, answer.SetResult);
        return answer.Task;
    }

    private static Task<long> Serve(Branch branch, BankRequest request, TimeSpan? limit) =>
        (limit is { } patience ? branch.WithPatience(patience) : branch).Serve(request.Name, request.Account, request.Amount);

    private void Arrive()
    {
        _loop.After(TimeSpan.FromSeconds(1.0 / _setup.Rate), _loop.Driver, Arrive);
        var node = Serving.ElementAtOrDefault((int)_dice.Below(Serving.Count));
        var request = Draw();
        if (!_hasOpened && (Serving.Count >= _setup.Nodes || _loop.Now >= OpensBy))
        {
            Open();
        }

        if (_hasOpened)
        {
            Send(node, request);
        }
    }

    /// <summary>The first accounts are read at once, so that the shards have their places before a fault comes.</summary>
    private void Open()
    {
        _hasOpened = true;
        if (Serving.Count == 0)
        {
            return;
        }

        for (var number = 0; number < Math.Min(_setup.Accounts, FirstAccounts); number++)
        {
            var node = Serving[number % Serving.Count];
            var account = $"account-{number}";
            _loop.After(TimeSpan.FromMilliseconds(50 * number), node.Process, () => _ = _branchOf(node)!.BalanceOf(account));
        }
    }

    private BankRequest Draw()
    {
        var account = $"account-{_dice.Below(_setup.Accounts)}";
        var amount = 1 + _dice.Below(9);
        return _dice.Below(12) switch
        {
            < 4 when !_watch.IsInDoubt(account) => new("deposit", account, amount),
            < 7 => new("balance", account),
            < 9 when !_watch.IsInDoubt(Tickets) => new("ticket"),
            < 10 => new("last-ticket"),
            10 => new("visit"),
            _ => new("display"),
        };
    }

    private void Send(RunningNode? node, BankRequest request, TimeSpan? limit = null, Action<long?>? ended = null)
    {
        var pending = _watch.Begin(request.Watched(node?.Name ?? "", Tickets), Reported.Now);
        var hasEnded = false;
        if (node is null)
        {
            End(Outcome.Failed, "No node is up.");
            return;
        }

        _loop.After(limit ?? Patience, _loop.Driver, () => End(Outcome.Unknown, $"{node.Name} did not answer."));
        _loop.Post(node.Process, new Action(() => Serve(_branchOf(node)!, request, limit).ContinueWith(Hear, TaskScheduler.Default)));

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
                Answers?.Ended(pending, Reported.Now, outcome);
                ended?.Invoke(reply);
            }
        }
    }
}
