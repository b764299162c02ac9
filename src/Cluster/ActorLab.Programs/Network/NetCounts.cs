namespace ActorLab.Programs;

/// <summary>How many messages were sent, and how many of them arrived.</summary>
/// <param name="ClientsSent">With a client at one end.</param>
/// <param name="ClientsReceived">The same.</param>
/// <param name="ServersSent">All others, those of services included.</param>
/// <param name="ServersReceived">The same.</param>
public readonly record struct NetCounts(long ClientsSent, long ClientsReceived, long ServersSent, long ServersReceived);
