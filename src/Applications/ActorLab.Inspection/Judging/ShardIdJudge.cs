using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>Compares the <see cref="ShardSamples"/> of the processes that run together. The caller keeps other threads out.</summary>
public sealed class ShardIdJudge
{
    public const string Name = "Shard Ids Agree";
    public const string Claim = "All nodes put an entity into the same shard.";

    /// <summary>The region is its name, its actor system and its cluster role.</summary>
    private readonly List<(string Host, string Region, string EntityId, string Shard)> _samples = [];

    /// <summary>Null while they agree. A few samples prove nothing, so it never holds.</summary>
    public RunFinding? Failure { get; private set; }

    /// <param name="host">Whose region has started.</param>
    /// <param name="told">Of the kind <see cref="AgentEventKind.Sharded"/>.</param>
    public void Hear(string host, AgentEvent told)
    {
        _samples.RemoveAll(sample => sample.Host == host && sample.Region == told.Subject);

        // What follows the last line break is empty, or was cut off.
        foreach (var line in told.Text.Split('\n')[..^1])
        {
            if (line.Split(' ', 2) is [var entityId, var shard])
            {
                Compare(host, told, entityId, shard);
                _samples.Add((host, told.Subject, entityId, shard));
            }
        }
    }

    public void Ended(string host) => _samples.RemoveAll(sample => sample.Host == host);

    private void Compare(string host, AgentEvent told, string entityId, string shard)
    {
        var other = _samples.Find(sample => sample.Region == told.Subject && sample.EntityId == entityId && sample.Shard != shard);
        if (other.Host is not null)
        {
            var region = told.Subject.Split(' ')[0];
            var sentence = $"The region {region} puts the entity {entityId} into the shard {other.Shard} on {other.Host}, "
                + $"and into {shard} on {host}. So an entity can live on two nodes, or its messages can circle between them. "
                + "The ShardId of a message extractor must be the same in every process, and string.GetHashCode is not.";
            Failure ??= new RunFinding(Name, Basis.Actors, VerdictKind.Violated, sentence);
        }
    }
}
