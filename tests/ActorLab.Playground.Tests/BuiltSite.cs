using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>The site as a clone serves it.</summary>
internal static class BuiltSite
{
    private static readonly string Output =
        Path.GetRelativePath(Path.Combine(Repository.Root, "tests", "ActorLab.Playground.Tests"), AppContext.BaseDirectory);

    private static readonly StaticSite Site =
        SiteMaker.Make(new Inputs(Path.Combine(Repository.Root, "src", "ActorLab.Site", Output)), isPublished: false);

    public static JsonNode Json(string path) => JsonNode.Parse(Site.Read(path))!;
}
