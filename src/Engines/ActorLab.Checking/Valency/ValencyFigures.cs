using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Checking.Kernel;

/// <summary>The configurations around a run, coloured by valency, and the diagrams of FLP's three lemmas at its last one.</summary>
public sealed class ValencyFigures(ValencyMap map)
{
    private const int MaxNext = 7;
    private const int MaxStarts = 16;
    private const int MaxPostponed = 200;

    /// <param name="way">From an initial configuration on; empty if none has been chosen.</param>
    public Seq<Figure> At(List<Configuration> way)
    {
        if (way is not [.., var now])
        {
            return [Starts(mayChoose: true)];
        }

        var next = map.After(now);
        return [Around(way, next), .. Diamond(now, next), Starts(mayChoose: false), .. Postponement(now, next)];
    }

    /// <summary>The steps out of a configuration, and the decisions that can be reached after each.</summary>
    private Graph Around(List<Configuration> way, List<Configuration> next)
    {
        var now = way[^1];
        var shown = next.OrderByDescending(map.IsBivalent).Take(MaxNext - 1).Concat(next.OrderBy(map.IsBivalent)).Distinct().Take(MaxNext)
            .ToList();
        var values = shown.SelectMany(DecisionsOf).Distinct().Order(StringComparer.Ordinal).Take(MaxNext).ToList();
        var middle = (shown.Count - 1) / 2.0;
        var heading = way.Count == 1 ? "C, at the start" : $"C, after {Counted.Of(way.Count - 1, "step")}";
        Seq<Vertex> vertices =
        [
            new("now", BoxOf(now, heading)) { Place = (0, middle) },
            .. shown.Select((one, i) => new Vertex($"next {i}", BoxOf(one, EventOf(one))) { Place = (1, i), Move = one.Offer.Move }),
            .. values.Select((value, i) => new Vertex($"decides {i}", new Box($"some run\ndecides {value}", InkOf(value)))
            {
                Place = (2, middle + (2 * i) - values.Count + 1),
            }),
        ];
        return new Graph("Valency", Standing(now, next) + DoubtOf(vertices), vertices)
        {
            Arrows =
            [
                .. shown.Select((_, i) => new Arrow("now", $"next {i}", "")),
                .. shown.SelectMany((one, i) => DecisionsOf(one).Select(value =>
                    new Arrow($"next {i}", $"decides {values.IndexOf(value)}", new Box("", InkOf(value), IsDashed: true)))),
            ],
        };
    }

    private string Standing(Configuration now, List<Configuration> next)
    {
        if (now.Number < 0)
        {
            return "This configuration is beyond the bounds that were explored, so its valency is not known.";
        }

        var values = DecisionsOf(now);
        var atLeast = next.Exists(IsOpen) ? "at least " : "";
        return values switch
        {
            [] when IsOpen(now) => "No decision was found from this configuration, but its valency is not known.",
            [] => "From here nothing can be decided.",
            [var only] when IsOpen(now) => $"Only the decision {only} was found from this configuration, but another may be possible.",
            [var only] => $"This configuration is {only}-valent: from here only {only} can be decided.",
            _ => $"This configuration is bivalent: {string.Join(" and ", values)} can each still be decided. An adversary chooses what "
                + $"happens next, and keeps the decision open with {atLeast}{next.Count(map.IsBivalent)} of the "
                + $"{Counted.Of(next.Count, "possible step")}.",
        };
    }

    private IEnumerable<Figure> Diamond(Configuration now, List<Configuration> next) => (
        from one in next.OrderBy(IsOpen)
        from other in next.OrderBy(IsOpen)
        where one.Offer.Step.Value.Where.Node != other.Offer.Step.Value.Where.Node
        let end = Apply(other, one)
        where end is { Number: >= 0 } && end.Number == Apply(one, other)?.Number
        select new Graph(
            "Lemma 1", "Lemma 1: steps of different processes commute. From the configuration C, both orders of the steps "
            + $"e (\"{EventOf(one)}\") and e′ (\"{EventOf(other)}\") lead to the same configuration.",
            [
                new("C", BoxOf(now, "C")) { Place = (0, 1) }, new("e", BoxOf(one, "e(C)")) { Place = (1, 0) },
                new("f", BoxOf(other, "e′(C)")) { Place = (1, 2) }, new("end", BoxOf(end, "e′(e(C)) = e(e′(C))")) { Place = (2, 1) },
            ])
        {
            Arrows = [new("C", "e", "e"), new("C", "f", "e′"), new("e", "end", "e′"), new("f", "end", "e")],
        }).Take(1);

    private Graph Starts(bool mayChoose)
    {
        var starts = map.After(null).FindAll(start => start.Number >= 0);
        var fields = starts.ConvertAll(start => (
            from boot in start.Offer.Step.Value.Boots
            from field in Canonical.ChangesWithoutBefore(null, boot.After)
            select (boot.Where, field.Path, field.After)).ToList());
        var inputs = fields.ConvertAll(own => string.Join(' ', own.Where(field => !fields.TrueForAll(other => other.Contains(field)))
            .DistinctBy(one => one.Where).Select(one => one.After)));
        var bivalent = starts.Count(map.IsBivalent);
        var isOpen = map.After(null).Exists(IsOpen);
        var says = bivalent switch
        {
            0 when isOpen => "No initial configuration was found to be bivalent, but one may be.",
            0 => "No initial configuration is bivalent: the inputs alone fix the decision.",
            _ => "Lemma 2: with some inputs, the order of the steps settles what is decided. "
                + $"Bivalent initial configurations: {(isOpen ? "at least " : "")}{bivalent} of {starts.Count}.",
        };
        Seq<Vertex> vertices = [.. starts.Take(MaxStarts).Select((start, i) =>
            new Vertex($"{i}", BoxOf(start, inputs[i] == "" ? "start" : $"inputs {inputs[i]}"))
            {
                Place = (i % 4, i / 4),
                Move = mayChoose ? start.Offer.Move : null,
            })];
        return new Graph("Lemma 2", says + DoubtOf(vertices), vertices);
    }

    /// <summary>An event that would end bivalence now, and the steps after which it does not.</summary>
    private IEnumerable<Figure> Postponement(Configuration now, List<Configuration> next) => (
        from fatal in next.OrderBy(IsOpen)
        where map.IsBivalent(now) && fatal.Number >= 0 && !map.IsBivalent(fatal)
        let way = WayAround(now, fatal)
        where way is not null
        select new Graph(
            "Lemma 3", $"Lemma 3: the step e (\"{EventOf(fatal)}\") {(IsOpen(fatal) ? "might" : "would")} settle the decision in C. "
            + $"The adversary lets {Counted.Of(way.Count - 1, "other step")} happen first, and only then e. "
            + "So e has happened, as fairness demands, and the decision is still open.",
            [
                .. way.Select((one, i) =>
                    new Vertex($"C{i}", BoxOf(one, i == 0 ? "C" : $"C{i}, after {EventOf(one)}")) { Place = (0, 1.5 * i) }),
                .. way.Select((one, i) =>
                    new Vertex($"D{i}", BoxOf(Apply(fatal, one)!, i == 0 ? "e(C)" : $"e(C{i})")) { Place = (1, 1.5 * i) }),
            ])
        {
            Arrows =
            [
                .. way.Select((_, i) => new Arrow($"C{i}", $"D{i}", i + 1 < way.Count ? new Box("e", Ink.Dim, true) : "e")),
                .. way.Skip(1).Select((_, i) => new Arrow($"C{i}", $"C{i + 1}", "")),
            ],
        }).Take(1);

    private static string DoubtOf(Seq<Vertex> vertices) =>
        vertices.Any(vertex => vertex.Box.IsDashed) ? " From a dashed box, the search was cut off by a bound." : "";

    private List<Configuration>? WayAround(Configuration now, Configuration fatal)
    {
        var seen = new HashSet<int> { now.Number };
        var ways = new Queue<List<Configuration>>([[now]]);
        while (seen.Count < MaxPostponed && ways.TryDequeue(out var way))
        {
            var next = map.After(way[^1]);
            if (next.Find(one => one.Offer.Move == fatal.Offer.Move) is not { } applied)
            {
                continue;
            }

            if (map.IsBivalent(applied))
            {
                return way;
            }

            foreach (var other in next.Where(one => one.Offer.Label != applied.Offer.Label && map.IsBivalent(one) && seen.Add(one.Number)))
            {
                ways.Enqueue([.. way, other]);
            }
        }

        return null;
    }

    private Configuration? Apply(Configuration step, Configuration to) => map.After(to).Find(one => one.Offer.Move == step.Offer.Move);

    /// <summary>Whether a search beyond the bounds could find it bivalent.</summary>
    private bool IsOpen(Configuration configuration) => configuration.Number < 0 || map.Decisions.IsOpen(configuration.Number);

    private List<string> DecisionsOf(Configuration configuration) =>
        configuration.Number < 0 ? [] : [.. map.Decisions.Of(configuration.Number)];

    private Ink InkOf(string decision) => decision == map.Decisions.Decisions.Min(StringComparer.Ordinal) ? Ink.Blue : Ink.Orange;

    private Box BoxOf(Configuration configuration, string heading)
    {
        if (configuration.Number < 0)
        {
            return new Box($"{heading}\nnot explored", Ink.Dim, IsDashed: true);
        }

        var name = map.Decisions.KnownOf(configuration.Number);
        var isOpen = IsOpen(configuration);
        return DecisionsOf(configuration) switch
        {
            [] => new Box($"{heading}\n{name}", Ink.Dim, isOpen),
            [var only] => new Box($"{heading}\n{name}", InkOf(only), isOpen),
            _ => new Box($"{heading}\n{name}", Ink.Purple),
        };
    }

    private string EventOf(Configuration configuration) => configuration.Offer.Step.Value switch
    {
        { Kind: StepKind.Deliver, Input: Input.Deliver(var sender, var message) } step =>
            $"{step.Where.Node} gets {map.Scenario.Illustration.LabelOf(message) ?? MessageNames.Of(message)} from {sender.Node}",
        { Kind: StepKind.Operation, Input: Input.Deliver asked } step when map.Scenario.Illustration.LabelOf(asked.Message) is { } label =>
            $"{step.Where.Node}: {label}",
        { Input: Input.Expire expire } step when map.Scenario.Illustration.LabelOf(expire.Timer) is { } label =>
            $"{step.Where.Node} {label}",
        { Input: Input.Expire expire } step => $"{step.Where.Node}: timer {expire.Timer.Name}",
        var step => step.Text,
    };
}
