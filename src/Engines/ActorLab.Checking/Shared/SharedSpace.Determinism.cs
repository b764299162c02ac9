namespace ActorLab.Checking.Kernel;

/// <content>Finding steps that depend on more than their variables.</content>
public sealed partial class SharedSpace
{
    private const int MostSamples = 20_000;

    private readonly List<(int Step, int[] Slots, int[] Values)> _samples = [];
    private long _runs;
    private long _sampleStride = 1;
    private string? _nondeterminism;

    /// <inheritdoc />
    public override string? Recheck(int sample)
    {
        var stride = Math.Max(1, _samples.Count / Math.Max(1, sample));
        for (var i = 0; i < _samples.Count && _nondeterminism is null; i += stride)
        {
            var (step, slots, values) = _samples[i];
            var world = new int[Slots];
            for (var read = 0; read < slots.Length; read++)
            {
                world[slots[read]] = values[read];
            }

            var (reads, again) = Run(step, slot => world[slot]);
            var before = _memo.Results[_memo.Find(step, world)];
            if (!reads.SequenceEqual(slots) || !SameAs(before, again))
            {
                NoteNondeterminism(step, again.Concat(before), "gave a different result");
            }
        }

        return _nondeterminism;
    }

    private void NoteNondeterminism(int step, IEnumerable<SharedOutcome> outcomes, string difference) => _nondeterminism ??=
        $"{Name} is not deterministic: {StepThatRan(step, outcomes)}, run a second time with the same variables, {difference}. "
        + "A step may read its variables through its argument, and nothing else.";

    /// <summary>What a step is called: by its label, which none has that was not possible either time.</summary>
    private string StepThatRan(int step, IEnumerable<SharedOutcome> outcomes) =>
        outcomes.Select(outcome => $"its step {_labels[outcome.Label]}").FirstOrDefault()
            ?? (_model.Steps[step].Process is { Length: > 0 } process ? $"a step of {process}" : $"its step number {step + 1}");

    private static bool SameAs(SharedOutcome[] one, SharedOutcome[] other) =>
        one.Length == other.Length && one.Zip(other).All(pair => pair.First.HasEffectOf(pair.Second));

    /// <summary>Keeps every run to begin with, and every second of all as often as there are too many: from first to last.</summary>
    private void Sample(int step, List<int> reads, int[] world)
    {
        if (_runs++ % _sampleStride != 0)
        {
            return;
        }

        _samples.Add((step, [.. reads], [.. reads.Select(slot => world[slot])]));
        if (_samples.Count == MostSamples)
        {
            var kept = _samples.Where((_, i) => i % 2 == 0).ToList();
            _samples.Clear();
            _samples.AddRange(kept);
            _sampleStride *= 2;
        }
    }
}
