using System.Reflection;
using System.Runtime.Loader;
using ActorLab.Site;
using Akka.Configuration;

namespace ActorLab.Tests.Playground;

public sealed class UnreadPartsTests
{
    [Fact]
    public void Akkas_default_settings_are_the_same_without_their_comments()
    {
        var saved = 0;
        foreach (var name in Packs.Libraries.Where(name => name.StartsWith("Akka", StringComparison.Ordinal)))
        {
            var image = BuiltSite.Inputs.Read(name);
            foreach (var (whole, shortened) in SettingsIn(image).Zip(SettingsIn(UnreadParts.Clear(image))))
            {
                Assert.Equal($"{ConfigurationFactory.ParseString(whole).Root}", $"{ConfigurationFactory.ParseString(shortened).Root}");
                saved += whole.Length - shortened.Length;
            }
        }

        Assert.InRange(saved, 100_000, int.MaxValue);
    }

    private static List<string> SettingsIn(byte[] image)
    {
        var assembly = new AssemblyLoadContext(null, isCollectible: true).LoadFromStream(new MemoryStream(image));
        var names = assembly.GetManifestResourceNames().Where(name => name.EndsWith(".conf", StringComparison.Ordinal));
        return [.. names.Select(name => TextOf(assembly, name))];
    }

    private static string TextOf(Assembly assembly, string resource)
    {
        using var reader = new StreamReader(assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd();
    }
}
