using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Applications;

/// <summary>The programs that these specs bring to the lab, as their own projects have built them.</summary>
internal static class Apps
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    private static readonly string Root = Path.GetFullPath("../../../../..", AppContext.BaseDirectory);
    private static readonly string Built = Path.GetRelativePath($"{Root}/tests/ActorLab.Specs", AppContext.BaseDirectory);

    public static string Shop => Path.Combine(Root, "docs/examples/Shop", Built, "Shop.dll");

    public static string Plain => Path.Combine(Root, "tests/fixtures/PlainApp", Built, "PlainApp.dll");

    public static string Stores => Path.Combine(Root, "tests/fixtures/StoreApp", Built, "StoreApp.dll");

    public static string Stories => Path.Combine(Root, "tests/fixtures/StoryApp", Built, "StoryApp.dll");

    public static string Verdicts => Path.Combine(Root, "tests/fixtures/VerdictApp", Built, "VerdictApp.dll");

    public static string LocalActors => Path.Combine(Root, "tests/fixtures/LocalActors", Built, "LocalActors.dll");

    public static string Reality => Path.Combine(Root, "tests/fixtures/Reality", Built, "Reality.dll");

    public static string ProgramNodes => Path.Combine(Root, "tests/fixtures/ProgramNodes", Built, "ProgramNodes");

    /// <summary>Something that the lab builds itself.</summary>
    public static string Source(string name) => Path.Combine(Root, "tests", "fixtures", name);

    public static string Example(string name) => Path.Combine(Root, "docs/examples", name);

    public static async Task<string> Succeeds(this LabProcess lab, string line)
    {
        var (exit, output) = await lab.Pbm(line);
        Assert.True(exit == 0, $"{line}: {exit}: {output}");
        return output;
    }

    /// <summary>Repeats a command until its output matches.</summary>
    public static Task Shows(this LabProcess lab, string line, string pattern) => lab.Until(
        async () => System.Text.RegularExpressions.Regex.IsMatch((await lab.Pbm(line)).Output, pattern), Limit, $"{line} shows {pattern}");
}
