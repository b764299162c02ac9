using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Playground;
using ActorLab.Site;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>The site as a clone serves it.</summary>
internal static class BuiltSite
{
    private static readonly string Output =
        Path.GetRelativePath(Path.Combine(Repository.Root, "tests", "ActorLab.Playground.Tests"), AppContext.BaseDirectory);

    /// <summary>What the site is made from.</summary>
    public static readonly Inputs Inputs = new(Path.Combine(Repository.Root, "src", "ActorLab.Site", Output));

    private static readonly StaticSite Site = SiteMaker.Make(Inputs, isPublished: false);

    public static byte[] Read(string path) => Site.Read(path);

    public static JsonNode Json(string path) => JsonNode.Parse(Site.Read(path))!;

    /// <summary>The site's index.</summary>
    public static JsonNode Gallery()
    {
        using var json = new GZipStream(new MemoryStream(Site.Read("gallery.pack")), CompressionMode.Decompress);
        return JsonNode.Parse(json)!;
    }

    /// <summary>The scenarios that the front page's topics open in the simulator.</summary>
    public static TheoryData<string> WatchedTopics()
    {
        var gallery = Gallery();
        var steered = gallery.List("models").Where(model => !model!.Flag("hasRoles")).Select(model => model!.Text("name"));
        var topics = gallery.List("chapters").SelectMany(chapter => chapter!.List("topics"));
        return [.. topics.Select(topic => topic!.Text("opens")).Except(steered)];
    }

    /// <summary>The saved run that a scenario's bare name opens, as <c>links.js</c> has it.</summary>
    public static JsonObject FirstRunOf(string scenario) =>
        Gallery().List("algorithms").FirstOrDefault(entry => $"{entry!["scenarios"]![0]}" == scenario) is { } algorithm
            ? Openings.FirstRunOf(algorithm)
            : new JsonObject { ["setup"] = new JsonObject { ["name"] = scenario } };
}
