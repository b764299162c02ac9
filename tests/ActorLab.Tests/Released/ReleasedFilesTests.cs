using System.Text.Json;

namespace ActorLab.Tests.Released;

/// <summary>Every file that users of the released state keep opens: as it did, or as it was recorded.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedFilesTests : IDisposable
{
    private static readonly string Files = Path.Combine(Said.Folder, "files");

    /// <summary>These are test data of other projects, so they are read from there.</summary>
    private static readonly Dictionary<string, string> Borrowed = new()
    {
        ["history-jepsen-good.log"] = "linearizability/porcupine/jepsen/etcd_002.log",
        ["history-jepsen-bad.log"] = "linearizability/porcupine/jepsen/etcd_000.log",
        ["token-games.json"] = "chandy_lamport/token_games.json",
    };

    private readonly string _work = Directory.CreateTempSubdirectory("released-").FullName;

    public static TheoryData<string> Names => [.. All().Select(one => one.Id).Except(Borrowed.Keys)];

    public void Dispose() => Directory.Delete(_work, recursive: true);

    [Theory]
    [MemberData(nameof(Names))]
    public Task Opens(string name) => AssertOpens(name, Files);

    [PublishedFact]
    public async Task So_do_the_files_of_other_projects()
    {
        foreach (var (name, source) in Borrowed)
        {
            File.Copy(Published.PathOf(source), Path.Combine(_work, name));
            await AssertOpens(name, _work);
        }
    }

    private async Task AssertOpens(string name, string folder)
    {
        var file = All().First(one => one.Id == name);
        var (exit, _, said) = await Said.By([.. file.Command.Select(word =>
            word.Replace("{files}", folder, StringComparison.Ordinal).Replace("{work}", _work, StringComparison.Ordinal))]);

        var missing = file.Lines.FirstOrDefault(line => !Has(line));
        var isTold = file.Story is { } story && story.All(Has) && exit is 0 or 1 or 3;
        Assert.True(
            (exit == file.Exit && missing is null) || isTold,
            $"It ends with {exit}, and ended with {file.Exit}; it lacks \"{missing}\": {said[..Math.Min(said.Length, 2000)]}");

        bool Has(string line) => said.Contains(Said.Blanks().Replace(line, " "), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_recording_replays_although_a_refusal_in_it_was_reworded()
    {
        var (exit, _, said) = await Said.By(["replay", .. Directory.GetFiles(Path.Combine(Said.Folder, "refusal"))]);

        Assert.True(exit == 0, said);
    }

    [Theory]
    [InlineData("lying-raft.json", "Agreement")]
    [InlineData("quorum-run.json", "No Stale Read")]
    public async Task A_file_of_the_first_packages_shows_its_violation(string name, string property)
    {
        var (exit, _, said) = await Said.By(["replay", Path.Combine(Said.Folder, "7a98b9e", "files", name)]);

        Assert.True(exit is 1 or 3 && said.Contains(property, StringComparison.Ordinal), said);
    }

    private static List<ReleasedFile> All() => JsonSerializer.Deserialize<List<ReleasedFile>>(
        File.ReadAllText(Path.Combine(Files, "files.json")), JsonSerializerOptions.Web)!;

    private sealed record ReleasedFile(string Id, string[] Command, int Exit, string[] Lines, string[]? Story = null);
}
