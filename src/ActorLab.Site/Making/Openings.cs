using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>The first frames of the run that a click in the gallery starts. The page plays them while .NET starts in the browser.</summary>
internal static class Openings
{
    /// <summary>Akka's engine runs only in a browser, so a spec records these frames there, and checks that they are current.</summary>
    public const string OfAkka = "src/ActorLab.Site/Making/akka-opening.json.gz";

    private const int MaxFrames = 40;

    public static void Add(Inputs inputs, StaticSite site, JsonObject gallery)
    {
        site.Add("openings/akka.pack", () => File.ReadAllBytes(inputs.InRepository(OfAkka)));
        var use = $$"""{"do": "use", "holders": {{gallery["holders"]}} }""";
        foreach (var algorithm in gallery.List("algorithms").Where(one => one!.Count("nodes") > 0))
        {
            var saved = FirstRunOf(algorithm!);
            site.Add($"openings/{algorithm!.Text("name")}.pack", () =>
            {
                var engine = new Engine(inputs.Read, _ => { });
                engine.Ask(use);
                var first = engine.Ask($$"""{"do": "open", "saved": {{saved}} }""");
                var frames = Enumerable.Range(1, MaxFrames - 1).Select(_ => engine.Ask("""{"do": "next"}""")).Prepend(first).Distinct();
                return Packed($"[{string.Join(',', frames)}]");
            });
        }
    }

    /// <summary>The run that an algorithm's bare name opens.</summary>
    /// <param name="algorithm">Its entry in the gallery.</param>
    public static JsonObject FirstRunOf(JsonNode algorithm) => new()
    {
        ["setup"] = new JsonObject
        {
            ["name"] = algorithm["scenarios"]![0]!.DeepClone(),
            ["values"] = algorithm["values"]!.DeepClone(),
            ["seed"] = algorithm["seed"]!.DeepClone(),
            ["users"] = algorithm["users"]?.DeepClone(),
        },
        ["branches"] = algorithm["moves"] is { } moves ? new JsonArray(moves.DeepClone()) : null,
        ["at"] = algorithm["at"]?.DeepClone(),
    };

    public static byte[] Packed(string text) => Packs.Gzip(Encoding.UTF8.GetBytes(text), CompressionLevel.Optimal);
}
