namespace ActorLab.Bank;

/// <summary>A message between nodes, or a stored event. <see cref="BankSerializer"/> writes these.</summary>
internal interface IBankMessage;

/// <summary>Sharding routes these by their account.</summary>
internal interface IAccountCommand : IBankMessage
{
    string AccountId { get; }
}

internal sealed record Deposit(string AccountId, long Amount) : IAccountCommand;

internal sealed record GetBalance(string AccountId) : IAccountCommand;

/// <summary>Asks for the balance that is in memory, which may be stale.</summary>
internal sealed record Audit(string AccountId) : IAccountCommand;

/// <summary>
/// Stored before a read is answered. A node that was paused and downed can still store an event that the actor's successor has not seen.
/// The journal then refuses this one, because its sequence number is taken, and the successor stops instead of answering from stale state.
/// </summary>
internal sealed record Consulted : IBankMessage;

internal sealed record Deposited(long Amount) : IBankMessage;

internal sealed record Balance(long Amount) : IBankMessage;

internal sealed record TakeTickets(long Count) : IBankMessage;

internal sealed record GetLastTicket : IBankMessage;

internal sealed record Ticket(long Number) : IBankMessage;

internal sealed record TicketIssued(long Number) : IBankMessage;
