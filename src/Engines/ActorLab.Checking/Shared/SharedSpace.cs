using System.Numerics;
using System.Runtime.CompilerServices;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// The worlds of a model over shared variables. Each step remembers, as a tree of the slots that its body read, what came
/// of it: worlds that agree on those are the same to it.
/// </summary>
public sealed partial class SharedSpace : StateSpace
{
    private readonly Model _model;
    private readonly ValueTable[] _values;
    private readonly StepMemo _memo;
    private readonly Dictionary<(string, string), int> _labelNumbers = [];
    private readonly List<StepLabel> _labels = [];
    private readonly List<string> _errors = [];
    private int _calls;

    public SharedSpace(Model model)
    {
        _model = model;
        _values = [.. model.Variables.Select(make => make())];
        _memo = new StepMemo(model.Steps.Count);
        _renamings = new(() => RenamingsOf(model));
    }

    /// <inheritdoc />
    public override string Name => _model.Name;

    /// <inheritdoc />
    public override int Slots => _model.Slots.Count;

    /// <inheritdoc />
    public override Seq<Property> Properties => _model.Properties;

    /// <inheritdoc />
    public override Func<IWorld, bool>? Constraint => _model.Constraint;

    /// <inheritdoc />
    public override Func<IWorld, bool> ValidEnd => _model.ValidEnd;

    /// <inheritdoc />
    public override Seq<Fairness> Fairness => _model.Fairness;

    /// <inheritdoc />
    public override int Calls => _calls;

    /// <inheritdoc />
    public override long MemoryBytes => _memo.Bytes + _values.Sum(values => values.Bytes);

    /// <inheritdoc />
    public override WorldView CreateView() => new SharedView(_values);

    /// <summary>All combinations of initial values that satisfy the conditions, the last variable changing fastest.</summary>
    protected override void OwnStarts(Successors into)
    {
        int[][] initial = [.. _model.Slots.Select(slot => slot.Initial(_values))];
        var view = new SharedView(_values);
        var picked = new int[Slots];
        var world = new int[Slots];
        var label = LabelNumber("", "start", null, StepKind.Boot);
        while (true)
        {
            for (var slot = 0; slot < Slots; slot++)
            {
                world[slot] = initial[slot][picked[slot]];
            }

            view.Show(world);
            if (_model.StartsWhere.All(where => where(view.State)))
            {
                into.Begin(label, 0);
                for (var slot = 0; slot < Slots; slot++)
                {
                    into.Write(slot, world[slot]);
                }

                into.End();
            }

            var last = Slots - 1;
            while (last >= 0 && ++picked[last] == initial[last].Length)
            {
                picked[last--] = 0;
            }

            if (last < 0)
            {
                return;
            }
        }
    }

    /// <inheritdoc />
    [MethodImpl(MethodImplOptions.NoInlining)] // Inlined, its loops run out of registers.
    public override bool Steps(ReadOnlySpan<int> world, Successors into, bool learn)
    {
        var results = default(StepMemo.Group);
        for (var first = 0; first < _memo.Steps; first += StepMemo.GroupSize)
        {
            // All look-ups come first, so that their cache misses overlap.
            var count = 0;
            for (var open = _memo.Unblocked(first, world); open != 0; open &= open - 1)
            {
                var step = first + BitOperations.TrailingZeroCount(open);
                var result = _memo.Find(step, world);
                if (result == ReadTree.Unknown && !learn)
                {
                    return false;
                }

                results[count] = result == ReadTree.Unknown ? Learn(step, world) : result;
                _memo.Results.Prefetch(results[count++]);
            }

            _memo.Results.Take(results[..count], world, into);
        }

        return true;
    }

    /// <inheritdoc />
    public override StepLabel LabelOf(int label) => _labels[label];

    /// <inheritdoc />
    public override Seq<StoryStep> TellStart(int detail, ReadOnlySpan<int> start)
    {
        var values = Seq<Difference>.Empty;
        for (var slot = 0; slot < Slots; slot++)
        {
            values = values.Add(new Difference(_model.Slots[slot].Text, Difference.Absent, TextOf(slot, start[slot])));
        }

        return [StoryStep.Of("start", values) with { Figures = FiguresOf(start) }];
    }

    /// <inheritdoc />
    public override StoryStep Tell(int label, int detail, ReadOnlySpan<int> before, ReadOnlySpan<int> after)
    {
        var changes = Seq<Difference>.Empty;
        for (var slot = 0; slot < after.Length; slot++)
        {
            if (before[slot] != after[slot])
            {
                changes = changes.Add(new Difference(
                    _model.Slots[slot].Text, TextOf(slot, before[slot]), TextOf(slot, after[slot])));
            }
        }

        return StoryStep.Of(_labels[label].ToString(), changes, detail >= 0 ? _errors[detail] : null) with
        {
            Process = _labels[label].Process,
            Figures = FiguresOf(after),
        };
    }

    /// <param name="world">Empty after a step that failed.</param>
    private Seq<Figure> FiguresOf(ReadOnlySpan<int> world)
    {
        if (_model.Figures is not { } draw || world.IsEmpty)
        {
            return [];
        }

        var view = new SharedView(_values);
        view.Show(world);
        return Illustration.Safely(() => draw(view.State));
    }

    private int Learn(int step, ReadOnlySpan<int> world)
    {
        var current = world.ToArray();
        var (reads, outcomes) = Run(step, slot => current[slot]);
        var result = _memo.Results.Add(outcomes);
        if (!_memo.TryAdd(step, reads, current, result))
        {
            NoteNondeterminism(step, outcomes, "went on to read different ones");
        }

        Sample(step, reads, current);
        return result;
    }

    /// <summary>Runs a body in every way its choices may fall.</summary>
    private (List<int> Reads, SharedOutcome[] Outcomes) Run(int index, Func<int, int> world)
    {
        var reads = new List<int>();
        var outcomes = new List<(int Label, int Error, IReadOnlyList<(int Slot, int Value)> Writes)>();
        var choices = new ChoicePath();
        var (process, detail, run) = _model.Steps[index];
        do
        {
            choices.Restart();
            _calls++;
            var step = new ModelStep(_values, world, reads, choices);
            try
            {
                var label = run(step);
                outcomes.Add((LabelNumber(process, label, detail, StepKind.Step), -1, step.Writes));
            }
            catch (ModelStep.Blocked)
            {
                // Not possible here: no step.
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                _errors.Add(error is InvariantViolation ? error.Message : $"{error.GetType().Name}: {error.Message}");
                outcomes.Add((LabelNumber(process, "a step", detail, StepKind.Step), _errors.Count - 1, []));
            }
        }
        while (choices.Advance());
        return (reads, [.. outcomes.Select(outcome => SharedOutcome.Of(outcome.Label, outcome.Error, outcome.Writes, reads, world))]);
    }

    private int LabelNumber(string process, string name, object? detail, StepKind kind)
    {
        if (!_labelNumbers.TryGetValue((process, name), out var number))
        {
            number = _labels.Count;
            _labelNumbers.Add((process, name), number);
            _labels.Add(new StepLabel(kind, process, name, detail));
        }

        return number;
    }

    private string TextOf(int slot, int value) => Canonical.Text(_values[_model.Slots[slot].Variable].ObjectAt(value));
}
