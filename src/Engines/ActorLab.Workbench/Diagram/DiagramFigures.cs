using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Workbench;

/// <summary>What a scenario's illustration adds to a diagram: figures, labels, hidden plumbing, traitors and their lies.</summary>
internal sealed class DiagramFigures(Drawing drawing, TurnReel reel)
{
    /// <summary>A long run has figures for this many of its last events, as many highlights, and as many events in between.</summary>
    private const int MomentsOfEachKind = 60;

    private readonly List<(int Event, Happening Turn)> _turns = [.. reel.Turns];

    public JsonObject ToJson()
    {
        var illustration = reel.Illustration;
        var words = PictureWords.Of(drawing.Picture) ?? new PictureWords([], [], []);
        var messages = _turns.SelectMany(one => one.Turn.Effects).OfType<Effect.Send>().Select(send => send.Message)
            .Distinct(ReferenceEqualityComparer.Instance).OfType<object>().ToList();
        var plumbing = TypesOf(messages.Where(illustration.Hides)).Except(TypesOf(messages.Where(one => !illustration.Hides(one))));
        return new JsonObject
        {
            ["moments"] = Moments(),
            ["labels"] = new JsonArray([.. words.Labels.Select(one => new JsonArray(one.Key, one.Value))]),
            ["plumbing"] = new JsonArray([.. plumbing]),
            ["traitors"] = new JsonArray([.. words.Traitors]),
            ["lies"] = new JsonArray([.. words.Lies.Select(lie => $"{drawing.MarkOf(lie.Event)} {lie.To}")]),
        };
    }

    /// <summary>The page hides messages by their type, so a type is plumbing only if none of its messages is news.</summary>
    private static IEnumerable<string> TypesOf(IEnumerable<object> messages) =>
        messages.DistinctBy(MessageNames.Of).Select(one => EventText.TypeOf(Canonical.Text(one)));

    /// <summary>Each is a mark, and the checker's and the scenario's figures after it.</summary>
    private JsonArray Moments()
    {
        var moments = new JsonArray();
        var picture = drawing.Picture;
        if (picture.FiguresOfStep is null && (_turns.Count == 0 || reel.Illustration.Figures is null))
        {
            return moments;
        }

        var wanted = WantedMarks();
        var states = reel.FirstStates;
        var down = Set<NodeId>.Empty;
        var cuts = Set<Link>.Empty;
        var past = new List<Happening>();
        foreach (var (place, mark) in drawing.Marks.Index())
        {
            var trace = mark.Event.Trace;
            cuts = mark.Event.Cuts ?? cuts;
            down = trace.Kind switch
            {
                TraceKind.Crash => down.Add(trace.Where.Node),
                TraceKind.Restart or TraceKind.Boot => down.Remove(trace.Where.Node),
                _ => down,
            };
            while (past.Count < _turns.Count && _turns[past.Count].Event <= trace.Index)
            {
                past.Add(_turns[past.Count].Turn);
                states = states.Set(past[^1].Where, past[^1].After);
            }

            if (wanted.Contains(place))
            {
                var own = reel.Illustration.Draw(new RunSoFar(states.Select(role => (role.Key, role.Value)), down, past) { Cuts = cuts });
                moments.Add(new JsonArray(place, FigureJson.Of(picture.FiguresOfStep?.Invoke(trace.At) ?? []), own));
            }
        }

        return moments;
    }

    /// <summary>None before all roles have started: a figure would count too few of them.</summary>
    private HashSet<int> WantedMarks()
    {
        var started = _turns.DistinctBy(one => one.Turn.Where)
            .LastOrDefault(one => !reel.FirstStates.ContainsKey(one.Turn.Where), _turns.FirstOrDefault()).Event;
        var marks = Enumerable.Range(0, drawing.Marks.Count).Where(place => drawing.Marks[place].Event.Trace.Index >= started).ToList();
        return
        [
            .. marks.TakeLast(MomentsOfEachKind),
            .. marks.Where(place => drawing.Marks[place].Event.Highlight is not null).TakeLast(MomentsOfEachKind),
            .. marks.Where((place, i) => i % Math.Max(1, marks.Count / MomentsOfEachKind) == 0 || place == drawing.ViolationAt),
        ];
    }
}
