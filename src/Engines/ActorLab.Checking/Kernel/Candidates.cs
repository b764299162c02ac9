namespace ActorLab.Checking.Kernel;

/// <summary>A step to a world that was not known when the step was taken.</summary>
public readonly record struct Candidate(Fingerprint Fingerprint, long Parent, int Ordinal, int Chunk, int Offset, int Length);

/// <summary>Candidates in the order of their parents, with their worlds.</summary>
public sealed class CandidateList
{
    private Candidate[] _items = [];
    private int[] _worlds = [];
    private int _used;

    public int Count { get; private set; }

    /// <summary>How many of them their shard has taken.</summary>
    public int Merged { get; set; }

    public ref readonly Candidate this[int index] => ref _items[index];

    public ReadOnlySpan<int> WorldOf(in Candidate candidate) => _worlds.AsSpan(candidate.Offset, candidate.Length);

    public void Add(int chunk, Fingerprint fingerprint, long parent, int ordinal, ReadOnlySpan<int> world)
    {
        if (Count == _items.Length)
        {
            Array.Resize(ref _items, Math.Max(16, Count * 2));
        }

        if (_worlds.Length < _used + world.Length)
        {
            Array.Resize(ref _worlds, Math.Max((_used + world.Length) * 2, 256));
        }

        world.CopyTo(_worlds.AsSpan(_used));
        _items[Count++] = new Candidate(fingerprint, parent, ordinal, chunk, _used, world.Length);
        _used += world.Length;
    }

    public void Clear()
    {
        Count = 0;
        Merged = 0;
        _used = 0;
    }
}

/// <summary>What one thread found in a batch, by shard. It takes chunks in ascending order.</summary>
internal sealed class Candidates(int shards)
{
    private readonly Dictionary<int, (long Parent, int Ordinal, int Label, int Detail)> _failures = [];
    private readonly Dictionary<int, long> _ends = [];
    private readonly CandidateList[] _lists = [.. Enumerable.Range(0, shards).Select(_ => new CandidateList())];

    public CandidateList Of(int shard) => _lists[shard];

    public void Fail(int chunk, long parent, int ordinal, int label, int detail) =>
        _failures.TryAdd(chunk, (parent, ordinal, label, detail));

    /// <summary>The first step of a chunk that failed.</summary>
    public (long Parent, int Ordinal, int Label, int Detail)? FailureOf(int chunk) =>
        _failures.TryGetValue(chunk, out var failure) ? failure : null;

    /// <summary>Records a deadlock.</summary>
    public void End(int chunk, long world) => _ends.TryAdd(chunk, world);

    /// <summary>The first deadlock of a chunk.</summary>
    public long? EndOf(int chunk) => _ends.TryGetValue(chunk, out var world) ? world : null;

    public void Clear()
    {
        Array.ForEach(_lists, list => list.Clear());
        _failures.Clear();
        _ends.Clear();
    }
}
