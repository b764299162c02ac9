using ActorLab.Inspection;

namespace ActorLab.BankCommands;

/// <summary>What a customer asks of the bank, by the name under which a branch serves it.</summary>
public sealed record BankRequest(string Name, string Account = "", long Amount = 1)
{
    /// <param name="node">Where it is sent.</param>
    /// <param name="tickets">The key under which the steady load counts tickets.</param>
    public WatchedRequest Watched(string node, string tickets)
    {
        var key = Account == "" ? tickets : Account;
        var workload = Account == "" ? "tickets" : "account"; // as in the bank's description
        return Name switch
        {
            "deposit" or "ticket" => new(node, $"add {key} {Amount}") { Kind = $"add {workload}", Key = key, Adds = Amount },
            "balance" or "last-ticket" => new(node, $"read {key}") { Kind = $"read {workload}", Key = key },
            "stall" => new(node, Name) { Kind = "display", Stalls = TimeSpan.FromMilliseconds(Amount) },
            _ => new(node, Name) { Kind = Name },
        };
    }
}
