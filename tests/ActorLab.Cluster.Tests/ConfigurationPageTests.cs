using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Cluster.Tests;

/// <summary>The page says what the files say.</summary>
public sealed class ConfigurationPageTests
{
    [Fact]
    public void Every_setting_on_the_page_exists_and_shows_its_default()
    {
        var page = File.ReadAllLines(Path.Combine(Root(), "docs", "reference", "configuration.md"));
        var keys = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "hocon")).SelectMany(KeysOf).ToList();
        var rows = page
            .Where(line => line.StartsWith("| `akka", StringComparison.Ordinal) || line.StartsWith("| `actorlab.", StringComparison.Ordinal))
            .Select(line => line.Split('`')).Select(cells => (Key: cells[1], Value: cells[3].Trim('"'))).ToList();
        Assert.All(rows, row => Assert.Contains(row, keys));
        Assert.All(keys.Where(pair => pair.Key.StartsWith("actorlab.raft.", StringComparison.Ordinal)), pair => Assert.Contains(pair, rows));
    }

    private static IEnumerable<(string Key, string Value)> KeysOf(string file)
    {
        var text = string.Join('\n', File.ReadAllLines(file).Where(line => !line.StartsWith("include", StringComparison.Ordinal)));
        return Leaves(ConfigurationFactory.ParseString(text).Root.GetObject(), "");
    }

    private static IEnumerable<(string Key, string Value)> Leaves(HoconObject at, string prefix) => at.Items.SelectMany(item =>
        item.Value.IsObject() ? Leaves(item.Value.GetObject(), $"{prefix}{item.Key}.")
            : item.Value.IsArray() ? [($"{prefix}{item.Key}", "[")]
            : [($"{prefix}{item.Key}", item.Value.GetString() ?? "")]);

    private static string Root()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "ActorLab.sln")))
        {
            folder = folder.Parent ?? throw new InvalidOperationException("The tests run outside the repository.");
        }

        return folder.FullName;
    }
}
