using Akka.Actor;

namespace ActorLab.Cluster;

/// <content>A full disk halts the role until there is room again.</content>
internal sealed partial class RoleActor
{
    private static readonly TimeSpan LookEach = TimeSpan.FromMilliseconds(100);

    private void OnDiskFull(Exception cause)
    {
        // If the node's own drive has room, a quota or a database's disk is full, and nothing here can see that end.
        var isWatched = !_setup.HasRoom();
        var remedy = isWatched ? "Free some disk space, and it will resume." : "Make room and restart the node.";
        Halt($"The disk of {_setup.Self} is full, so it stopped; what it acknowledged is kept. {remedy} ({DiskTroubles.CauseOf(cause).Message})", damaged: false);
        if (isWatched)
        {
            Timers.StartPeriodicTimer(LookForRoom.Instance, LookForRoom.Instance, LookEach);
        }
    }

    private void OnLookForRoom()
    {
        if (_setup.HasRoom())
        {
            Timers.Cancel(LookForRoom.Instance);
            _halted = false;
            _setup.Door.Reopen();
            _setup.Hosted.Resumes();
            OnOpenDisk();
        }
    }

    private sealed class LookForRoom : INoSerializationVerificationNeeded
    {
        public static readonly LookForRoom Instance = new();
    }
}
