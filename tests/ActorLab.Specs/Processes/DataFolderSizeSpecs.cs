using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Specs.Processes;

/// <summary>A data folder gives back the room of a log that a snapshot has replaced.</summary>
[Trait("Tier", "CI")]
public sealed class DataFolderSizeSpecs
{
    private const int Keys = 8, Writes = 200, ValueLetters = 50_000;

    /// <summary>Three times the live data, and an eighth of what was written.</summary>
    private const long SmallBytes = 3 * Keys * ValueLetters;

    [Fact]
    public async Task After_a_snapshot_the_journal_is_small_again_whether_the_lab_goes_on_or_ends_and_keeps_every_value()
    {
        await using var lab = await LabProcess.Start("--nodes=1");
        var journal = Path.Combine(lab.Folder, "n1", SqliteStore.FileName);

        await WriteAndSnapshot(lab, 'a');
        await lab.Until(() => new FileInfo(journal).Length < SmallBytes, LabProcess.StartLimit, "the journal is small");

        await WriteAndSnapshot(lab, 'b');
        Assert.Equal(ExitCode.Success, await lab.End());
        Assert.InRange(Directory.GetFiles(Path.GetDirectoryName(journal)!).Sum(file => new FileInfo(file).Length), 0, SmallBytes);

        await using var again = await LabProcess.StartOn(lab.Folder, "--nodes=1");
        for (var write = Writes - Keys; write < Writes; write++)
        {
            Assert.Equal(ValueOf(write, 'b'), await Succeed(again, $"raft get k{write % Keys} --timeout 60s"));
        }
    }

    private static string ValueOf(int write, char filling) => $"{write}".PadRight(ValueLetters, filling);

    private static async Task WriteAndSnapshot(LabProcess lab, char filling)
    {
        for (var write = 0; write < Writes; write++)
        {
            await Succeed(lab, $"raft put k{write % Keys} {ValueOf(write, filling)} --timeout 60s");
        }

        await Succeed(lab, "raft snapshot --node n1");
    }

    private static async Task<string> Succeed(LabProcess lab, string line)
    {
        var (exit, output) = await lab.Pbm(line);
        Assert.True(exit == ExitCode.Success, output);
        return output.Trim();
    }
}
