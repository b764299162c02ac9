using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Controller;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>The summaries in Akka.NET's XML documentation, one file for each assembly. The editor loads them on demand.</summary>
internal static class Summaries
{
    public static void Add(Inputs inputs, StaticSite site)
    {
        var libraries = ProgramLibraries.OfPackages.Where(name => name.StartsWith("Akka", StringComparison.Ordinal));
        foreach (var library in libraries)
        {
            site.Add($"editor/summaries/{library}.pack", () => Openings.Packed(Of(Path.ChangeExtension(inputs.PathOf(library), "xml"))));
        }
    }

    /// <summary>Some packages have no documentation, and a restore can be told to skip it.</summary>
    private static string Of(string file)
    {
        var summaries = new JsonObject();
        foreach (var member in File.Exists(file) ? XDocument.Load(file, LoadOptions.PreserveWhitespace).Descendants("member") : [])
        {
            if (member.Attribute("name") is { } id && Hovers.SummaryOf(member) is { } summary)
            {
                summaries[id.Value] = summary;
            }
        }

        return summaries.ToJsonString();
    }
}
