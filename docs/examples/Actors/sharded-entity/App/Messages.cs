namespace Accounts;

/// <summary>Sharding routes these by their account.</summary>
public interface IAccountCommand
{
    string AccountId { get; }
}

public sealed record Deposit(string AccountId, Guid Id, long Amount) : IAccountCommand;

public sealed record Deposited(Guid Id, long Amount);

public sealed record GetBalance(string AccountId) : IAccountCommand;

public sealed record Balance(long Amount);

/// <summary>Stored before a read is answered. The journal refuses it if this actor's state is stale.</summary>
public sealed record Consulted;

/// <summary>Asks the actor to stop.</summary>
public sealed record Close;
