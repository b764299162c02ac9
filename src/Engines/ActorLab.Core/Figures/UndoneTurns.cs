namespace ActorLab.Core.Figures;

/// <summary>The turns of a role that a crash undid, because they had not reached its disk. Figures and highlights omit them.</summary>
/// <param name="Role">Its address.</param>
/// <param name="LastKept">The place in the trace of its last turn that counts.</param>
/// <param name="Crash">The place of the crash.</param>
public sealed record UndoneTurns(Address Role, long LastKept, long Crash)
{
    public bool Include(Happening turn) => Include(turn.Where, turn.TraceIndex);

    public bool Include(Address role, long? place) => role == Role && LastKept < place && place < Crash;
}
