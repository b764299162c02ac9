using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>What <c>crash-after</c> has ordered: a role's node crashes at its next turn with some note.</summary>
internal sealed class SimulatedCrash(RoleSlot role, CrashMoment moment)
{
    private long? _turn;

    public Address Role => role.Address;

    public bool IsReached => _turn is not null;

    public void See(TurnSeen turn)
    {
        if (turn.Where == Role
            && turn.Effects.OfType<Effect.Note>().Any(note => note.Text.StartsWith(moment.Note, StringComparison.Ordinal)))
        {
            _turn ??= turn.Index;
        }
    }

    /// <summary>Null until that turn has come. If it is to reach the disk, the write that has it must also have begun.</summary>
    public FaultAction.Crash? Due()
    {
        var written = moment.AfterDisk ? role.Disk.Waiting.Count(waiting => waiting.Index <= _turn) : 0;
        return IsReached && written <= role.Disk.Covered
            ? new FaultAction.Crash(Role.Node) { Losses = [new WriteLoss(Role, written)] }
            : null;
    }
}
