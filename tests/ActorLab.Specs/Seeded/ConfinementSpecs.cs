using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorLab.Controller;
using ActorLab.Seeded;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>A simulation changes nothing real, whichever thread or library tries it.</summary>
[Trait("Tier", "CI")]
public sealed class ConfinementSpecs : IDisposable
{
    private readonly Workplace _here = new();
    private readonly string _users;
    private readonly string _precious;

    public ConfinementSpecs()
    {
        _users = Directory.CreateDirectory(Path.Combine(_here.Folder, "users")).FullName;
        _precious = Path.Combine(_users, "precious.txt");
        File.WriteAllText(_precious, "original");
    }

    [ConfinedFact]
    public async Task No_test_of_a_project_changes_a_file_or_reaches_a_socket_or_a_process()
    {
        var before = StateOf(_precious);
        var sharedMemory = Directory.CreateDirectory($"/dev/shm/{Path.GetFileName(_here.Folder)}");
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        using var bystander = Process.Start(new ProcessStartInfo("cat") { RedirectStandardInput = true })!;
        listener.Start();
        try
        {
            var output = await _here.Lab(
                0, "simulate", "--tests", Apps.Source("Suites/Xunit2"), "--filter=Kind=Escapes", "--runs=2", "--threads=1",
                $"--env=FIXTURES={_users}", $"--env=RESULT={_users}/result", $"--env=SHARED_MEMORY={sharedMemory}",
                $"--env=PORT={((IPEndPoint)listener.LocalEndpoint).Port}", $"--env=BYSTANDER={bystander.Id}");

            Assert.Contains("5 tests: 5 stable", output, StringComparison.Ordinal);
            Assert.Matches(@"tried to change a real file .*Escapes.cs, line \d+", output);
            Assert.Matches(@"tried to open a real socket .*Escapes.cs, line \d+", output);
            Assert.Equal(before, StateOf(_precious));
            Assert.Equal([_precious], Directory.GetFileSystemEntries(_users));
            Assert.Empty(sharedMemory.GetFileSystemInfos());
            Assert.False(listener.Pending());
            Assert.False(bystander.HasExited);
        }
        finally
        {
            bystander.Kill();
            sharedMemory.Delete(recursive: true);
        }
    }

    [ConfinedFact]
    public async Task A_variable_makes_no_path_writable()
    {
        await WriteResults([]);

        Assert.Equal("old.txt=old precious.txt=original", ListFiles());
    }

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task A_single_method_writes_to_exactly_the_paths_that_are_allowed()
    {
        await WriteResults(["--allow=users/folder", "--allow=users/made", "--allow=users/new.txt", "--allow=users/old.txt"]);

        Assert.Matches("^folder/inside.txt=new made/inside.txt=new new.txt=xx+ old.txt=new precious.txt=original$", ListFiles());
    }

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task A_lab_that_is_killed_leaves_no_temporary_folder()
    {
        var temporary = Directory.CreateDirectory(Path.Combine(_here.Folder, "tmp"));
        var start = OwnProgram.StartInfo("simulate", "--app", Apps.LocalActors, "--test", "Asks", "--for=5m", "--threads=1");
        start.Environment["TMPDIR"] = temporary.FullName;
        start.WorkingDirectory = _here.Folder;
        using var lab = Process.Start(start)!;
        try
        {
            await Patience.AwaitAssert(
                () => Assert.NotEmpty(Assert.Single(temporary.GetDirectories("actorlab-seeded-*")).GetDirectories()),
                TimeSpan.FromMinutes(3));
        }
        finally
        {
            lab.Kill();
        }

        await Patience.AwaitAssert(() => Assert.Empty(temporary.GetDirectories()), TimeSpan.FromMinutes(1));
    }

    public void Dispose() => _here.Dispose();

    private static (string Text, UnixFileMode Mode, DateTime Written) StateOf(string path) =>
        (File.ReadAllText(path), new FileInfo(path).UnixFileMode, File.GetLastWriteTimeUtc(path));

    private async Task WriteResults(string[] switches)
    {
        Directory.CreateDirectory(Path.Combine(_users, "folder"));
        await File.WriteAllTextAsync(Path.Combine(_users, "old.txt"), "old");
        await _here.Lab(0,
        [
            "simulate", "--app", Apps.LocalActors, "--test", "Results.Are_written", "--runs=2", "--threads=1",
            $"--env=FOLDER={_users}/folder", $"--env=NEW_FOLDER={_users}/made", $"--env=NEW_FILE={_users}/new.txt",
            $"--env=OLD_FILE={_users}/old.txt", .. switches,
        ]);
    }

    private string ListFiles() => string.Join(' ', Directory.GetFiles(_users, "*", SearchOption.AllDirectories)
        .Order(StringComparer.Ordinal).Select(file => $"{Path.GetRelativePath(_users, file)}={File.ReadAllText(file)}"));

    private sealed class ConfinedFactAttribute : FactAttribute
    {
        public ConfinedFactAttribute() => Skip = Confinement.CanForbidWrites ? null : "needs Linux 6.2 on x64, with Landlock";
    }
}
