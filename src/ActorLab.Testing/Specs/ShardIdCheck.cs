using System.Globalization;
using System.Numerics;
using ActorLab.Cluster.Inspection;
using ActorLab.Inspection;
using Akka.Actor;
using ShardSamples = ActorLab.Agent.ShardSamples;

namespace ActorLab.Testing;

/// <summary>
/// The nodes of a spec are in one process, so they agree on a shard id from <c>string.GetHashCode</c>, as real nodes would not. This
/// recognises such an id by its values: it is the remainder of that hash, for many entity ids at once.
/// </summary>
internal static class ShardIdCheck
{
    /// <summary>So many that no other shard id matches by chance. An extractor may parse its ids, so there are two kinds.</summary>
    private static readonly string[] EntityIds =
        [.. Enumerable.Range(1, 64).SelectMany(number => new[] { $"{number}", $"00000000-0000-0000-0000-{number:D12}" })];

    private static readonly Func<string, int>[] HashesOfProcess = [id => id.GetHashCode(StringComparison.Ordinal), HashCode.Combine];

    /// <summary>How programs deal with the sign of a hash.</summary>
    private static readonly Func<int, long>[] Signs =
        [hash => hash, hash => Math.Abs((long)hash), hash => (uint)hash, hash => hash & int.MaxValue];

    /// <exception cref="SpecFailure">A region of this actor system would have other shard ids in another process.</exception>
    public static void Require(ActorSystem system)
    {
        foreach (var actor in ActorTree.HostingRegions((ExtendedActorSystem)system))
        {
            if (ShardSamples.ShardIdOf(actor) is { } shardOf && DependsOnProcess(shardOf))
            {
                throw new SpecFailure(
                    $"{ShardIdJudge.Name} is broken. The region {actor.Path.Name} takes its shard ids from string.GetHashCode or HashCode, "
                    + "which differ in every process. Real nodes would start an entity twice, so use a stable hash.");
            }
        }
    }

    private static bool DependsOnProcess(Func<string, string?> shardOf)
    {
        var samples = (from id in EntityIds
                       let number = NumberIn(shardOf(id))
                       where number is not null
                       select (Id: id, Shard: number.Value)).ToList();
        if (samples.Count < EntityIds.Length / 2 || samples.DistinctBy(sample => sample.Shard).Count() < 2)
        {
            return false;
        }

        return HashesOfProcess.Any(hash =>
            Signs.Any(sign => DifferByMultiples([.. samples.Select(one => sign(hash(one.Id)) - one.Shard)])));
    }

    /// <summary>A hash less its remainder is a multiple of the number of shards. Differences cancel a constant that was added.</summary>
    private static bool DifferByMultiples(long[] numbers) =>
        numbers.Select(number => new BigInteger(number - numbers[0])).Aggregate(BigInteger.GreatestCommonDivisor) != 1;

    /// <summary>The number at the end of a shard id such as <c>7</c>, <c>-7</c> or <c>shard-7</c>; null if it has none.</summary>
    private static long? NumberIn(string? shard)
    {
        var digits = shard is ['-', ..] ? shard : shard?[(shard.AsSpan().LastIndexOfAnyExceptInRange('0', '9') + 1)..];
        return long.TryParse(digits, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
