using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorLab.Playground;

/// <summary>Masks a run for a link, and so for an issue and an embed.</summary>
public static class SharedRun
{
    private const int MaxPlaces = 5;

    /// <param name="request">The run.</param>
    /// <param name="settings">As <c>NodeSettings</c> gives them; null if they were not edited.</param>
    /// <param name="typed">See <see cref="RunSources"/>.</param>
    /// <returns>The same files and branches, the <c>hocon</c>, and a list of all <c>secrets</c>.</returns>
    public static JsonObject Answer(
        PageRequest.Mask request, (SecretSource Used, SecretSource Written)? settings = null,
        IReadOnlyDictionary<string, bool>? typed = null)
    {
        var sources = new RunSources(request.Files, typed);
        var commands = request.Branches.SelectMany(moves => moves).Where(move => move.StartsWith('@')).Distinct()
            .ToDictionary(move => move, move => sources.AddCommand(TimedMove.Parse(move).Line));
        if (settings is var (used, written))
        {
            sources.All.AddRange([used, written]);
        }

        var masked = new MaskedSources(sources.All, harmless: RunSources.ValuesIn(request.Originals));
        var secrets = from value in masked.Values
                      let places = value.Places.Where(place => place.Source != settings?.Written).ToList()
                      where places.Count > 0
                      select new JsonObject
                      {
                          ["name"] = value.Name,
                          ["value"] = value.Value,
                          ["standIn"] = value.StandIn,
                          ["places"] = places.Take(MaxPlaces).Select(place => PlaceOf(place.Source, place.Start)).Distinct().ToJson(),
                      };
        return new JsonObject
        {
            ["files"] = new JsonObject(sources.Files.Select(file => KeyValuePair.Create(file.Key, (JsonNode?)Mask(file.Value)))),
            ["branches"] = request.Branches.ToJson(moves => moves.Select(MaskMove).ToJson()),
            ["hocon"] = settings is null ? null : Mask(settings.Value.Used),
            ["secrets"] = secrets.ToJson(secret => secret),
        };

        string Mask(SecretSource source) => masked.Mask(source, value => request.Unmasked.Contains(value.Value) ? null : value.StandIn);

        string PlaceOf(SecretSource source, int start) =>
            sources.Files.ContainsValue(source) ? $"line {source.Text.AsSpan(0, start).Count('\n') + 1} of {source.Place}" : source.Place;

        string MaskMove(string move)
        {
            var line = move.IndexOf(' ') + 1;
            foreach (var (source, start, end) in commands.GetValueOrDefault(move, []).AsEnumerable().Reverse())
            {
                if (Mask(source) is var word && word != source.Text)
                {
                    move = $"{move[..(line + start)]}\"{word.Replace(@"\", @"\\").Replace("\"", "\\\"")}\"{move[(line + end)..]}";
                }
            }

            return move;
        }
    }

    public static JsonObject MaskTexts(PageRequest.MaskTexts request)
    {
        var secrets = new Secrets(request.Values);
        return new JsonObject { ["texts"] = request.Texts.Select(text => MaskAll(text, secrets, request.Values)).ToJson() };
    }

    /// <summary>Masks a text that the program has printed. Even a short value is masked where it stands alone.</summary>
    public static string MaskAll(string text, Secrets secrets, IEnumerable<string> values) => values.Aggregate(
        secrets.MaskGiven(text),
        (rest, value) => rest.Contains(value, StringComparison.Ordinal)
            ? Regex.Replace(rest, $@"(?<!\w){Regex.Escape(value)}(?!\w)", Secrets.Masked)
            : rest);
}
