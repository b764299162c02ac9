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

internal sealed record Deposited(long Amount) : IBankMessage;

internal sealed record Balance(long Amount) : IBankMessage;

internal sealed record TakeTickets(long Count) : IBankMessage;

internal sealed record GetLastTicket : IBankMessage;

internal sealed record Ticket(long Number) : IBankMessage;

internal sealed record TicketIssued(long Number) : IBankMessage;
