using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Util;

namespace ActorLab.Specs.Framework;

/// <summary>The nodes of a spec share their string hashes, which must not let a shard id pass that differs between processes.</summary>
[Trait("Tier", "CI")]
public sealed class ShardIdSpecs(ITestOutputHelper output)
{
    private static readonly Dictionary<string, Func<string, string>> ShardIds = new()
    {
        ["absolute"] = id => $"{Math.Abs(id.GetHashCode(StringComparison.Ordinal) % 10)}",
        ["signed"] = id => $"{id.GetHashCode(StringComparison.Ordinal) % 2}",
        ["combined"] = id => $"shard-{((uint)HashCode.Combine(id) % 100) + 1}",
        ["stable"] = id => $"{Math.Abs(MurmurHash.StringHash(id) % 2)}",
        ["parsed"] = id => $"{long.Parse(id, System.Globalization.CultureInfo.InvariantCulture) % 4}",
        ["single"] = _ => "1",
    };

    [Theory]
    [InlineData("absolute", false)]
    [InlineData("signed", false)]
    [InlineData("combined", false)]
    [InlineData("stable", true)]
    [InlineData("parsed", true)]
    [InlineData("single", true)]
    public async Task A_spec_passes_only_with_shard_ids_that_every_process_has(string kind, bool passes)
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 1,
            Actors = system => ClusterSharding.Get(system).StartAsync(
                "carts", Props.Empty, ClusterShardingSettings.Create(system), new Extractor(ShardIds[kind])),
        });

        var failure = await Record.ExceptionAsync(() => spec.RunOn(spec.Names, _ => Task.CompletedTask));

        Assert.Matches(passes ? "^$" : "^Shard Ids Agree is broken. The region carts ", failure?.Message ?? "");
    }

    private sealed class Extractor(Func<string, string> shardOf) : IMessageExtractor
    {
        public string? EntityId(object message) => message as string;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => shardOf((string)message);

        public string ShardId(string entityId, object? messageHint = null) => shardOf(entityId);
    }
}
