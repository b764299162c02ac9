using Akka.Actor;

namespace ActorLab.Cluster;

/// <summary>What waits in front of one role, oldest first, until somebody says what becomes of it.</summary>
internal sealed class RoleGate(int capacity)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    private readonly List<RoleEnvelope> _held = [];

    public IReadOnlyList<RoleEnvelope> Held => _held;

    /// <summary>How many messages found no room.</summary>
    public long Lost { get; private set; }

    /// <summary>Gives a command to the gate of one of the node's roles.</summary>
    /// <returns>Null when it is done; else a sentence that says why not.</returns>
    public static async Task<string?> Tell(ActorSystem system, ScenarioPlan plan, Address role, GateCommand command)
    {
        if (RoleDirectory.Of(system).ActorOf(plan.Label, role) is not { } actor)
        {
            return $"{role} is starting.";
        }

        actor.Tell(command, ActorRefs.NoSender);
        try
        {
            return await command.Done.WaitAsync(Limit).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return $"{role} did not answer within {Limit.TotalSeconds:0} s.";
        }
    }

    /// <returns>False when there is no room: the message is lost.</returns>
    public bool Hold(RoleEnvelope envelope)
    {
        if (_held.Count >= capacity)
        {
            Lost++;
            return false;
        }

        _held.Add(envelope);
        return true;
    }

    /// <summary>Null when it is not here.</summary>
    public RoleEnvelope? Find(Address sender, long number) => _held.Find(envelope => envelope.Sender == sender && envelope.Number == number);

    /// <summary>Takes a message out; null when it is not here.</summary>
    public RoleEnvelope? Take(Address sender, long number)
    {
        var at = _held.FindIndex(envelope => envelope.Sender == sender && envelope.Number == number);
        if (at < 0)
        {
            return null;
        }

        var envelope = _held[at];
        _held.RemoveAt(at);
        return envelope;
    }
}
