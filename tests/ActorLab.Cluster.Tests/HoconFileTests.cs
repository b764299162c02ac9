namespace ActorLab.Cluster.Tests;

/// <summary>HOCON files that users name.</summary>
public sealed class HoconFileTests
{
    [Fact]
    public void Included_files_are_looked_for_beside_the_file()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "own.hocon");
        File.WriteAllText(file, "include \"more.hocon\"\none = 1");
        File.WriteAllText(Path.Combine(folder.Path, "more.hocon"), "two = 2");

        var config = LabHocon.ReadFile(file);

        Assert.Equal((1, 2), (config.GetInt("one"), config.GetInt("two")));
    }

    [Fact]
    public void A_file_that_includes_itself_is_refused()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "own.hocon");
        File.WriteAllText(file, "include \"own.hocon\"");

        Assert.Contains("own.hocon includes itself", Assert.Throws<NodeRefusal>(() => LabHocon.ReadFile(file)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_device_without_an_end_is_refused()
    {
        if (OperatingSystem.IsWindows())
        {
            return; // no such device
        }

        Assert.Contains("/dev/zero cannot be read: Line 1: this is not UTF-8 text", Assert.Throws<NodeRefusal>(() => LabHocon.ReadFile("/dev/zero")).Message, StringComparison.Ordinal);
    }
}
