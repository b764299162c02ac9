using System.Runtime.Versioning;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

[Trait("Tier", "CI")]
public sealed class DataFolderTests : IDisposable
{
    private static readonly LabShape Five = new(5, "sqlite");

    private readonly string _root = Directory.CreateTempSubdirectory("actorlab-test-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void A_lab_keeps_its_identity_when_it_comes_back_and_loses_it_when_it_is_fresh()
    {
        string first;
        using (var folder = Open())
        {
            first = folder.Run.LabId;
        }

        using (var folder = Open())
        {
            Assert.Equal(first, folder.Run.LabId);
        }

        using (var folder = Open(fresh: true))
        {
            Assert.NotEqual(first, folder.Run.LabId);
        }
    }

    [Fact]
    public void The_folder_is_held_while_its_lab_runs_and_no_longer()
    {
        using (Open())
        {
            Assert.True(DataFolder.IsHeld(_root));
            var refusal = Assert.Throws<BadInput>(() => Open());
            Assert.StartsWith($"Another lab is running in the folder {_root}", refusal.Message, StringComparison.Ordinal);
        }

        Assert.False(DataFolder.IsHeld(_root));
    }

    [Fact]
    public void A_folder_that_takes_nothing_is_refused_and_says_what_it_said_before()
    {
        using var folder = Open();
        var before = folder.Run;
        File.Delete(Path.Combine(_root, "lab.json"));
        Directory.CreateDirectory(Path.Combine(_root, "lab.json", "in the way"));

        var refusal = Assert.Throws<BadInput>(() => folder.Update(run => run with { Port = 7 }));

        Assert.StartsWith($"The state of the lab could not be written to {_root}", refusal.Message, StringComparison.Ordinal);
        Assert.Same(before, folder.Run);
    }

    [LinuxFact]
    public void Where_only_reading_is_allowed_no_other_lab_is_to_blame()
    {
        // Stands for a folder on a read-only file system: nobody, not even root, may open this one to write.
        File.CreateSymbolicLink(Path.Combine(_root, "lab.lock"), "/sys/kernel/uevent_seqnum");

        Assert.False(DataFolder.IsHeld(_root));
        Assert.StartsWith($"The folder {_root} cannot be written", Assert.Throws<BadInput>(() => Open()).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_folder_of_somebody_else_is_refused_and_left_as_it_is(bool fresh)
    {
        var thesis = Path.Combine(_root, "thesis.tex");
        File.WriteAllText(thesis, "years of work");
        File.WriteAllText(Path.Combine(_root, "lab.json"), """{"name": "some other lab"}""");

        Assert.Throws<BadInput>(() => Open(fresh));

        Assert.Equal("years of work", File.ReadAllText(thesis));
    }

    [Fact]
    public void Fresh_deletes_what_the_lab_wrote_and_nothing_else()
    {
        using (Open())
        {
        }

        Directory.CreateDirectory(Path.Combine(_root, "n3", "logs"));
        File.WriteAllText(Path.Combine(_root, "n3", "journal.db"), "");
        File.WriteAllText(Path.Combine(_root, "notes.txt"), "mine");
        Directory.CreateDirectory(Path.Combine(_root, "n10"));

        using (Open(fresh: true))
        {
        }

        Assert.False(Directory.Exists(Path.Combine(_root, "n3")));
        Assert.True(File.Exists(Path.Combine(_root, "notes.txt")));
        Assert.True(Directory.Exists(Path.Combine(_root, "n10")));
    }

    [Theory]
    [InlineData("n1/mine.txt")]
    [InlineData("n1/logs/mine.txt")]
    [InlineData("n1/mine/journal.db")]
    [InlineData("output/n1.txt")]
    [InlineData("traces/thesis.tex")]
    public void Fresh_deletes_nothing_where_something_lies_among_the_labs_files(string mine)
    {
        using (Open())
        {
        }

        var path = Path.Combine(_root, mine);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, "years of work");
        Directory.CreateDirectory(Path.Combine(_root, "n2"));
        File.WriteAllText(Path.Combine(_root, "n2", "journal.db"), "");

        var refusal = Assert.Throws<BadInput>(() => Open(fresh: true));

        var named = mine.Split('/').Take(mine.StartsWith("n1/mine/", StringComparison.Ordinal) ? 2 : 3);
        Assert.Contains(string.Join(Path.DirectorySeparatorChar, named), refusal.Message, StringComparison.Ordinal);
        Assert.True(File.Exists(path));
        Assert.True(File.Exists(Path.Combine(_root, "n2", "journal.db")));
    }

    [Theory]
    [InlineData(".DS_Store")]
    [InlineData("Thumbs.db")]
    [InlineData("desktop.ini")]
    public void What_a_file_manager_leaves_blocks_neither_a_first_start_nor_a_fresh_one(string litter)
    {
        File.WriteAllText(Path.Combine(_root, litter), "view settings");
        Open().Dispose();
        foreach (var folder in (string[])["n1", "n1/logs", "n1/clocks", "traces", "output", "turns"])
        {
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(_root, folder)).FullName, litter), "view settings");
        }

        Open(fresh: true).Dispose();

        Assert.Empty(Directory.GetDirectories(_root));
    }

    [Fact]
    public void Fresh_knows_all_that_labs_write()
    {
        using (var lab = Open())
        {
            File.WriteAllText(lab.TraceFile("mine.ndjson"), """{"index":1,"at":2}""");
            File.WriteAllText(lab.TraceFile("generals-231500-042.html"), "<html>");
            File.WriteAllText(lab.NodeOutput("n1"), "");
            File.WriteAllText(RotatingFile.OlderOf(lab.NodeOutput("n1")), "");
        }

        string[] files =
        [
            "node.id", "node.json", "node.lock", "incarnation", "journal.db", "journal.db-wal", "journal.db-shm", "raft.recording.jsonl",
            "raft.recording.1.jsonl", "logs/n1.clef", "logs/n1_001.clef", "clocks/raft%20server",
        ];
        foreach (var path in files.Select(file => Path.Combine(_root, "n1", file)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, "");
        }

        Open(fresh: true).Dispose();

        Assert.Equal(["lab.json", "lab.lock"], Directory.GetFileSystemEntries(_root).Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    [LinuxFact]
    [UnsupportedOSPlatform("windows")]
    public void Only_its_user_can_look_into_the_folder_also_where_an_earlier_lab_left_it_open()
    {
        const UnixFileMode everybody = (UnixFileMode)0b111_101_101;
        const UnixFileMode owner = (UnixFileMode)0b111_000_000;
        var fresh = Path.Combine(_root, "new");
        DataFolder.Open(fresh, Five, fresh: false).Dispose();
        Assert.Equal(owner, File.GetUnixFileMode(fresh));

        var node = Path.Combine(fresh, "n1");
        Directory.CreateDirectory(node);
        File.SetUnixFileMode(node, everybody);
        File.SetUnixFileMode(fresh, everybody);
        using var folder = DataFolder.Open(fresh, Five, fresh: false);
        Assert.Equal((owner, owner, false), (File.GetUnixFileMode(fresh), File.GetUnixFileMode(node), folder.OthersMayRead));
        folder.MakeCertificate();
        Assert.Equal((UnixFileMode)0b110_000_000, File.GetUnixFileMode(folder.Certificate));
    }

    [Fact]
    public void What_may_not_be_read_is_a_sentence()
    {
        // Stands for a folder without permission, also where the tests are root: a folder cannot be opened as a file.
        Directory.CreateDirectory(Path.Combine(_root, "lab.json"));
        Assert.StartsWith($"The folder {_root} cannot be read", Assert.Throws<BadInput>(() => Open()).Message, StringComparison.Ordinal);

        Directory.CreateDirectory(Path.Combine(_root, "lab.lock"));
        Assert.StartsWith($"The folder {_root} cannot be read", Assert.Throws<BadInput>(() => DataFolder.IsHeld(_root)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Data_of_another_shape_is_refused_unless_fresh()
    {
        using (Open())
        {
        }

        var refusal = Assert.Throws<BadInput>(() => DataFolder.Open(_root, Five with { Nodes = 3 }, fresh: false));
        Assert.Contains("5 nodes with store sqlite", refusal.Message, StringComparison.Ordinal);
        DataFolder.Open(_root, Five with { Nodes = 3 }, fresh: true).Dispose();
    }

    [Theory]
    [InlineData("../passwd")]
    [InlineData("/etc/passwd")]
    [InlineData("a/b")]
    [InlineData("..")]
    [InlineData(".hidden")]
    [InlineData("")]
    public void A_trace_file_stays_in_the_labs_folder(string name)
    {
        using var folder = Open();
        Assert.Throws<BadInput>(() => folder.TraceFile(name));
        Assert.Equal(Path.Combine(_root, "traces", "split.ndjson"), folder.TraceFile("split.ndjson"));
    }

    private DataFolder Open(bool fresh = false) => DataFolder.Open(_root, Five, fresh);
}
