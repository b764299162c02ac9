namespace ActorLab.Tests.Playground;

/// <summary>Draws a cluster, its settings and its faults from a seed. Any 30 seeds in a row have each strategy with each size.</summary>
internal static class RandomScripts
{
    private const string Resolver = "akka.cluster.split-brain-resolver";

    private static readonly string[] Strategies = ["keep-majority", "keep-oldest", "static-quorum", "lease-majority", "down-all"];

    public static ClusterScript Of(int seed)
    {
        var random = new Random(seed);
        var nodes = 2 + (seed % 6);
        var stableAfter = random.Next(3) == 0 ? 20 : 8;
        var lines = new List<TypedLine>();
        var at = 14.0;
        for (var left = 1 + random.Next(5); left > 0; left--)
        {
            lines.Add(new TypedLine(at, Fault(random, nodes)));
            at += random.Next(3) == 0 ? random.Next(3) / 2.0 : random.Next(2, 2 * stableAfter);
        }

        var tail = (2 * stableAfter) + 25;
        if (seed % 7 == 0)
        {
            // Long enough for the verdict on recovery.
            lines.AddRange(Healing(nodes).Select(line => new TypedLine(at, line)));
            tail += 4 * (stableAfter + 5);
        }

        var strategy = Strategies[seed % Strategies.Length];
        var settings = Settings(random, nodes, strategy).Append($"{Resolver}.stable-after = {stableAfter}s");
        return new ClusterScript(nodes, string.Join('\n', settings), (int)lines[^1].At + tail, [.. lines]) { Seed = seed };
    }

    private static string[] Healing(int nodes)
    {
        var all = string.Join(',', Enumerable.Range(1, nodes).Select(number => $"n{number}"));
        return ["partition heal", "journal heal", "link clear", $"node resume {all}", $"node start {all}"];
    }

    private static IEnumerable<string> Settings(Random random, int nodes, string strategy)
    {
        yield return $"{Resolver}.active-strategy = {strategy}";
        yield return $"{Resolver}.lease-majority.lease-implementation = akka.coordination.lease.kubernetes";
        yield return $"{Resolver}.static-quorum.quorum-size = {(random.Next(4) == 0 ? 1 + random.Next(nodes) : (nodes / 2) + 1)}";
        yield return $"{Resolver}.keep-oldest.down-if-alone = {(random.Next(3) == 0 ? "off" : "on")}";
        if (random.Next(2) == 0)
        {
            yield break;
        }

        for (var number = 1; number <= nodes; number++)
        {
            yield return $"n{number}.akka.cluster.roles = [{(random.Next(3) == 0 ? "front" : "back")}]";
        }

        if (strategy != "down-all" && random.Next(3) > 0)
        {
            yield return $"{Resolver}.{strategy}.role = back";
        }

        if (random.Next(2) == 0)
        {
            yield return "akka.cluster { sharding.role = back, singleton.role = back }";
            yield return random.Next(4) == 0 ? "" : "akka.cluster.singleton-proxy.role = back";
        }
    }

    private static string Fault(Random random, int nodes)
    {
        string[] names = [.. Enumerable.Range(1, nodes).Select(number => $"n{number}")];
        random.Shuffle(names);
        var (one, other, split) = (names[0], names[1], 1 + random.Next(nodes - 1));
        return random.Next(24) switch
        {
            < 4 => $"node kill {one}",
            4 => $"node stop {one}",
            5 => $"node stop {one},{other}",
            6 => $"node pause {one}",
            7 => $"node resume {string.Join(',', names)}",
            8 => $"node restart {one}",
            9 => $"node start {string.Join(',', names)}",
            10 or 11 => "node add",
            12 => $"cluster leave {one}",
            13 => $"cluster down {one}",
            14 or 15 => $"partition split '{string.Join(',', names[..split])}|{string.Join(',', names[split..])}'",
            16 or 17 => $"partition one-way '{one}>{other},{other}>{one}' --add",
            18 => $"partition one-way '{one}>{other}' --add",
            19 => "partition heal",
            20 => $"journal fail --nodes {one}",
            21 => "journal heal",
            22 => $"link delay {1 + random.Next(6)}s --from={one} --to={other}",
            _ => $"node starve {one}",
        };
    }
}
