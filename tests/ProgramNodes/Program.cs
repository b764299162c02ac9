using ProgramNodes;

// Without a variant, each node is correct, also under partitions and kills. README.md lists the variants.
var workloads = new Dictionary<string, (Func<Node, string, Handler> Make, string[] Variants)>
{
    ["echo"] = (Simple.Echo, ["shouts"]),
    ["unique-ids"] = (Simple.UniqueIds, ["nameless", "forgetful", "extra-key"]),
    ["broadcast"] = (Replicas.Set, ["thrifty", "silent", "no-retry", "deaf", "invents", "doubles"]),
    ["g-set"] = (Replicas.Set, ["silent", "no-retry", "deaf", "invents", "doubles"]),
    ["g-counter"] = (Replicas.Counter, ["seq-kv", "silent", "no-retry", "wild"]),
    ["pn-counter"] = (Replicas.Counter, ["seq-kv", "silent", "no-retry", "wild", "unsigned"]),
    ["kafka"] = (Kafka.Make, ["far", "local", "skips", "invents"]),
    ["lin-kv"] = (Simple.LinKv, ["local", "denies"]),
    ["txn-list-append"] = (Transactions.OfLists, ["local", "aborts", "invents"]),
    ["txn-rw-register"] = (Transactions.OfRegisters, ["local", "aborts", "stale", "interleaves"]),
};
if (args is ["echo", "bounce"])
{
    Bounce.Run();
    return 0;
}

if (args.Length is not (1 or 2) || !workloads.TryGetValue(args[0], out var workload) || args[1..].Except(workload.Variants).Any())
{
    Console.Error.WriteLine("Usage: ProgramNodes WORKLOAD [VARIANT]");
    foreach (var (name, (_, variants)) in workloads)
    {
        Console.Error.WriteLine($"  {name} [{string.Join(" | ", variants)}]");
    }

    return 2;
}

Node.Run(node => workload.Make(node, args is [_, var variant] ? variant : ""));
return 0;
