using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Task <c>reliable-delivery</c>: asks n1 to get a value to n2. Answer once n2 has delivered it.</summary>
public sealed record Send(int Value);

/// <summary>Task <c>reliable-delivery</c>: the state of the receiver.</summary>
public interface IInbox
{
    /// <summary>The values that were handed to the application, in order.</summary>
    Seq<int> Delivered { get; }
}

/// <summary>Task <c>logical-clocks</c>: asks a node to send a message to another. Send it and answer in the same turn.</summary>
public sealed record Notify(Address To);

/// <summary>Task <c>logical-clocks</c>: the state of a process.</summary>
public interface ILogicalClock
{
    /// <summary>The timestamp of the process's latest event.</summary>
    long Time { get; }
}

/// <summary>Task <c>mutex</c>: asks a node to enter the critical section. Answer when it has left again.</summary>
public sealed record Enter;

/// <summary>Task <c>mutex</c>: the state of a node.</summary>
public interface ICriticalSection
{
    bool IsInside { get; }
}

/// <summary>Task <c>snapshot</c>: what users ask for.</summary>
public abstract record CoinCommand
{
    /// <summary>Sends one coin to another node, unless the purse is empty. Answer in the same turn.</summary>
    public sealed record Give(Address To) : CoinCommand;

    /// <summary>Asks n1 for a snapshot. Answer with a <see cref="GlobalState"/>.</summary>
    public sealed record TakeSnapshot : CoinCommand;
}

/// <summary>Task <c>snapshot</c>: the recorded purse of each node, and the coins that were recorded in channels.</summary>
public sealed record GlobalState(Map<Address, Set<int>> Purses, Seq<int> InTransit);

/// <summary>Task <c>snapshot</c>: the state of a node. At first, n1 has coin 1, n2 coin 2 and n3 coin 3.</summary>
public interface IPurse
{
    Set<int> Coins { get; }
}

/// <summary>Task <c>quorum-register</c>: what users ask for. The register is 0 at first.</summary>
public abstract record RegisterCommand
{
    /// <summary>Answer with anything, once the value is written.</summary>
    public sealed record Write(int Value) : RegisterCommand;

    /// <summary>Answer with the value, an <see cref="int"/>.</summary>
    public sealed record Read : RegisterCommand;
}

/// <summary>Task <c>two-phase-commit</c>: gives a participant its vote. Answer true if the transaction commits, false if not.</summary>
public sealed record Vote(bool Yes);

/// <summary>Task <c>single-decree-paxos</c>: proposes a value. Answer with the chosen value, an <see cref="int"/>.</summary>
public sealed record Propose(int Value);

/// <summary>Task <c>raft-election</c>: answer with the <see cref="Address"/> of the leader, or refuse if none is known.</summary>
public sealed record WhoLeads;

/// <summary>Task <c>raft-election</c>: the state of a server.</summary>
public interface IElectionState
{
    long Term { get; }

    bool IsLeader { get; }
}

/// <summary>Task <c>raft-log</c>: what users ask for. Answer or refuse in the same turn.</summary>
public abstract record RaftCommand
{
    /// <summary>Stand for election in the next term. Answer with anything.</summary>
    public sealed record Campaign : RaftCommand;

    /// <summary>A leader appends the value to its log, and answers with anything. Any other server refuses.</summary>
    public sealed record Append(int Value) : RaftCommand;
}

/// <summary>Task <c>raft-log</c>: a value, and the term in which a leader appended it.</summary>
public sealed record RaftEntry(long Term, int Value);

/// <summary>Task <c>raft-log</c>: the state of a server.</summary>
public interface IRaftLog : IElectionState
{
    Seq<RaftEntry> Log { get; }

    /// <summary>How many entries the server knows to be committed.</summary>
    int CommitIndex { get; }
}

/// <summary>Task <c>causal-broadcast</c>: asks a node to get a value to all nodes, itself included. Answer in the same turn.</summary>
public sealed record Broadcast(int Value);

/// <summary>Task <c>generals</c>: gives n1 its order for a battle, whose number is the operation's. Answer in the same turn.</summary>
public sealed record GiveOrder(bool Attack);

/// <summary>Task <c>generals</c>: the only message. It is the commander's order, or what a lieutenant says that it was.</summary>
public sealed record OralMessage(long Battle, bool Attack);

/// <summary>Task <c>generals</c>: the state of a lieutenant.</summary>
public interface ILieutenant
{
    /// <summary>For each battle that the lieutenant has decided, whether he attacks.</summary>
    Map<long, bool> Decisions { get; }
}
