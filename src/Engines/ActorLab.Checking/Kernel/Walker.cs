using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>A step that can happen next.</summary>
/// <param name="Move">Its name in links: its text, and which of several with that text it is.</param>
/// <param name="Ordinal">Its place among the steps out of its world, in this space.</param>
/// <param name="Label">The space's number for what happens.</param>
/// <param name="Step">It as a story tells it. A start has only <see cref="StoryStep.Boots"/>.</param>
/// <param name="World">Where it leads; null if it fails.</param>
public sealed record Offer(string Move, int Ordinal, int Label, Lazy<StoryStep> Step, int[]? World);

/// <summary>Takes the checker's steps one at a time. Its numbers depend on what its space has seen, so steps go by their names.</summary>
public sealed class Walker(StateSpace space)
{
    private const int MaxStarts = 1_000;

    private readonly Successors _steps = new(space);
    private readonly Dictionary<int, string> _texts = [];

    public StateSpace Space => space;

    /// <summary>The steps out of a world; for null, the starts.</summary>
    public List<Offer> OffersAt(int[]? world)
    {
        Load(world);
        var offers = new List<Offer>();
        var counts = new Dictionary<string, int>();
        for (var ordinal = 0; ordinal < (world is null ? Math.Min(_steps.Count, MaxStarts) : _steps.Count); ordinal++)
        {
            var label = _steps.LabelAt(ordinal);
            var detail = _steps.DetailAt(ordinal);
            var next = _steps.HasFailedAt(ordinal) ? null : _steps.Build(ordinal).ToArray();
            var step = new Lazy<StoryStep>(() => world is null
                ? new StoryStep(StepKind.Boot, default, null, null, null, []) { Boots = space.TellStart(detail, next) }
                : space.Tell(label, detail, world, next));
            var text = world is null ? "start" : TextOf(label, step);
            var nth = counts[text] = counts.GetValueOrDefault(text) + 1;
            offers.Add(new Offer(nth == 1 ? text : $"{text} #{nth}", ordinal, label, step, next));
        }

        return offers;
    }

    /// <summary>Whether nothing but faults can happen in a world.</summary>
    public bool IsEnd(int[] world)
    {
        Load(world);
        return space.IsEnd(_steps);
    }

    /// <summary>The steps that moves name, from the start.</summary>
    public List<Offer> Follow(IEnumerable<string> moves)
    {
        var way = new List<Offer>();
        foreach (var move in moves)
        {
            way.Add(OffersAt(way.LastOrDefault()?.World).First(offer => offer.Move == move));
        }

        return way;
    }

    /// <summary>The steps of a story's ordinals, from the start. The space must have seen just what the story's own had seen.</summary>
    public List<Offer> Follow(Seq<int> ordinals)
    {
        var way = new List<Offer>();
        foreach (var ordinal in ordinals.Where(ordinal => ordinal >= 0))
        {
            way.Add(OffersAt(way.LastOrDefault()?.World)[ordinal]);
        }

        return way;
    }

    /// <summary>The steps out of a world, as the explorer sees them. They last until the next call.</summary>
    public Successors Load(int[]? world)
    {
        if (world is null)
        {
            _steps.LoadStarts();
        }
        else
        {
            _steps.Load(world);
        }

        return _steps;
    }

    private string TextOf(int label, Lazy<StoryStep> step)
    {
        if (!_texts.TryGetValue(label, out var text))
        {
            _texts[label] = text = step.Value.Kind == StepKind.Tick ? "time passes" : step.Value.Text;
        }

        return text;
    }
}
