using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Exhibits;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>Adds the comparison of the protocols of agreement: its table, and the pictures of the run behind each cell.</summary>
internal static class ProtocolTable
{
    public const string Source = "src/ActorLab.Site/Comparing/protocols.json";

    private const int Runs = 20;
    private const int MaxSeed = 1_000;
    private const int MaxShots = 80;

    public static void Add(Inputs inputs, StaticSite site)
    {
        var rows = new List<Func<JsonObject>>();
        foreach (var protocol in Protocol.ReadAll(File.ReadAllText(inputs.InRepository(Source))))
        {
            var cells = protocol.Trials.Keys.ToDictionary(fault => fault, fault => new Lazy<JsonObject>(() => CellOf(protocol, fault)));
            rows.Add(() => RowOf(protocol, cells));
            foreach (var (fault, cell) in cells)
            {
                site.Add($"compare/{protocol.Name}.{NameOf(fault)}.pack", () =>
                    Openings.Packed(FilmOf(new Trial(OwnerOf(protocol, fault), protocol, fault, cell.Value.Number("seed")!.Value))));
            }
        }

        site.Add("compare/table.json", () => new JsonObject
        {
            ["runs"] = Runs,
            ["seconds"] = Trial.Seconds,
            ["protocols"] = rows.AsParallel().AsOrdered().Select(row => row()).ToJson(row => row),
        }.ToJsonString());
    }

    /// <summary>Describes the worst of several runs. Of those without a fault, it describes the cheapest.</summary>
    /// <exception cref="InvalidOperationException">The runs do not show what is claimed.</exception>
    public static JsonObject CellOf(Protocol protocol, TrialFault fault)
    {
        var plan = protocol.Trials[fault];
        var owner = OwnerOf(protocol, fault);
        var trials = Enumerable.Range(1, MaxSeed).Select(seed => new Trial(owner, protocol, fault, seed))
            .Where(trial => trial.IsComparable).Take(Runs).ToList();
        var shown = trials.MaxBy(trial => trial.Outcome);
        if (trials.Count < Runs || shown!.Outcome != plan.Claim)
        {
            throw new InvalidOperationException(
                $"{Source} claims that {protocol.Name} {NameOf(plan.Claim)} under the fault \"{NameOf(fault)}\". The worst of "
                + $"{trials.Count} runs has seed {shown?.Run.Setup.Seed}: {string.Join(", ", shown?.Fates ?? [])}. {shown?.Broken?.Name}");
        }

        if (fault == TrialFault.None)
        {
            shown = trials.MinBy(trial => (trial.Delays, trial.Tally.Sent.Count))!;
        }

        return new JsonObject
        {
            ["outcome"] = NameOf(shown.Outcome),
            ["times"] = trials.Count(trial => trial.Outcome == shown.Outcome),
            ["seed"] = shown.Run.Setup.Seed,
            ["fault"] = shown.Fault,
            ["fates"] = shown.Fates.ToJson(),
            ["broken"] = shown.Broken is { } broken ? $"{broken.Name} is broken: {broken.Sentence}" : null,
            ["why"] = plan.Why,
            ["messages"] = shown.Tally.Sent.Count,
            ["maxMessages"] = trials.Max(trial => trial.Tally.Sent.Count),
            ["kinds"] = shown.Tally.Sent.CountBy(name => name).ToJson(kind => $"{kind.Value} {kind.Key}"),
            ["delays"] = fault == TrialFault.None ? shown.Delays : null,
            ["saved"] = JsonNode.Parse(FrameJson.Of((SavedRun.Of(shown.Run) with { At = shown.Start.Number }).ToFrame())),
        };
    }

    private static string NameOf(Enum value) => FrameJson.NameOf($"{value}");

    /// <summary>As in a browser, a run knows only its own algorithm.</summary>
    private static AlgorithmSet OwnerOf(Protocol protocol, TrialFault fault)
    {
        var name = protocol.SetupFor(fault, seed: 1).Name;
        return new(() => [.. ClassicList.All.Where(algorithm => algorithm.Families.Any(family => family.Name == name))]);
    }

    private static JsonObject RowOf(Protocol protocol, Dictionary<TrialFault, Lazy<JsonObject>> cells) => new()
    {
        ["name"] = protocol.Name,
        ["title"] = protocol.Title,
        ["lesson"] = protocol.Lesson,
        ["agreesOn"] = protocol.AgreesOn,
        ["survives"] = protocol.Survives,
        ["needs"] = protocol.Needs,
        ["trials"] = new JsonObject(cells.Select(cell => KeyValuePair.Create(NameOf(cell.Key), (JsonNode?)cell.Value.Value))),
    };

    /// <summary>A step that only repeats an earlier one, such as a heartbeat, gets no picture.</summary>
    private static string FilmOf(Trial trial)
    {
        var reel = new Reel();
        var camera = new RunCamera(reel, trial.Run, "");
        var path = trial.Run.Now.Path()[trial.Start.Number..];
        var novel = path.Where(moment => moment.Scene.Told.Value.Count > 0)
            .DistinctBy(moment => ModelWords.Of(moment.Scene.Told.Value[^1])).Take(MaxShots).ToHashSet();
        var filmed = path.FindAll(moment => novel.Contains(moment) || moment == path[0] || moment == trial.Struck || moment == path[^1]);
        foreach (var moment in filmed)
        {
            trial.Run.Show(moment);
            camera.Shoot(moment == trial.Struck ? trial.Fault : null);
        }

        var shots = Enumerable.Range(0, reel.Select() + 1).Select(reel.At);
        return FrameJson.Of(new Film([.. shots], filmed.IndexOf(trial.Struck ?? trial.Start)));
    }

    /// <summary>The pictures of a run, and the number of the one that shows its fault.</summary>
    private sealed record Film(Shot[] Shots, int Struck);
}
