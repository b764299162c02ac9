using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>What one store answered in the proof.</summary>
internal sealed record ProofResult(string Store, string Write, string Read)
{
    /// <summary>"nothing" would refute the theorem, or show that the cut leaks.</summary>
    public string GaveUp => (Write, Read) switch
    {
        ("answered", "v1") => "nothing",
        ("answered", not "refused") => "consistency",
        _ => "availability",
    };
}

/// <summary>Gilbert and Lynch's proof, acted out: a client writes on one side of a cut and then reads on the other.</summary>
internal static class CapProof
{
    private const string Key = "proof";

    public static async Task<IReadOnlyList<ProofResult>> Play(
        ExperimentLab lab, IReadOnlyList<StoreClient> stores, OutputWriter output, CancellationToken stopped)
    {
        await Task.WhenAll(stores.Select(Prepare)).ConfigureAwait(false);
        var sides = Sides.Of([.. (await lab.LeaderFirst(stopped).ConfigureAwait(false)).Reverse()]);
        var (first, second) = (sides.Majority[^1], sides.Minority[0]);
        output.Line("The proof", Tone.Strong);
        output.Line($"1. In every store, S1 ({first}) and S2 ({second}) hold v0.");
        await lab.Cut(sides, stopped).ConfigureAwait(false);
        output.Line($"2. The network is cut into {sides}. The client can still reach both sides.");
        output.Line("3. The client writes v1 at S1. An available store must answer.");
        var writes = await Task.WhenAll(stores.Select(store => store.Add(first, Key, [0], 1, stopped))).ConfigureAwait(false);
        output.Line("4. The client reads at S2. An available store must answer, and a consistent one must say v1. But S2 cannot have heard of v1.");
        var reads = await Task.WhenAll(stores.Select(store => store.Read(second, Key, stopped))).ConfigureAwait(false);
        await lab.Heal(stopped).ConfigureAwait(false);

        var results = stores.Select((store, i) => new ProofResult(store.Name, WordFor(writes[i].Outcome), ValueOf(reads[i]))).ToList();
        output.Table(
            ["store", "write v1 at S1", "read at S2", "gave up"],
            results.Select(one => new Cell[] { Cell.Strong(one.Store), one.Write, one.Read, Cell.Warn(one.GaveUp) }));
        return results;

        async Task Prepare(StoreClient store)
        {
            await store.Insist(() => store.Add(lab.Nodes[0], Key, [], 0, stopped), stopped).ConfigureAwait(false);
            await Task.WhenAll(lab.Nodes.Select(node => store.Insist(() => Holds(store, node), stopped))).ConfigureAwait(false);
        }

        async Task<StoreReply> Holds(StoreClient store, string node) => await store.Read(node, Key, stopped).ConfigureAwait(false) is { Items.IsEmpty: false } reply
            ? reply
            : new StoreReply(Outcome.Failed, Error: $"{node} does not return the first value.");
    }

    private static string ValueOf(StoreReply read) => read.Outcome != Outcome.Ok ? "refused" : read.Items is [.., var last] ? $"v{last}" : "no such key";

    private static string WordFor(Outcome outcome) => outcome switch { Outcome.Ok => "answered", Outcome.Failed => "refused", _ => "unknown" };
}
