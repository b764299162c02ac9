using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>A host sees the real files and its own changes, and the real ones stay as they are.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class VirtualDiskTests : IDisposable
{
    private readonly PatchedRuntime _runtime;
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorlab-test-");
    private readonly string _users;

    public VirtualDiskTests(PatchedRuntime runtime)
    {
        _runtime = runtime;
        _users = _root.CreateSubdirectory("users").FullName;
        Directory.CreateDirectory(Path.Combine(_users, "folder"));
        foreach (var name in new[] { "a", "b", "c", "d", "folder/e" })
        {
            File.WriteAllText(Path.Combine(_users, name), "real");
        }
    }

    [UnixFact("On Windows a link needs a privilege, and a handle for reading cannot set a date: see WindowsDiskTests.")]
    public async Task Every_kind_of_change_stays_on_its_host_and_survives_a_restart()
    {
        var before = Contents(_users);
        await _runtime.Run(
            static world =>
            {
                var (users, scratch) = (world.Driver.Environment.Arguments[0], world.Driver.Environment.Arguments[1]);
                var real = Contents(users);
                var disk = new VirtualDisk($"{scratch}/n1", []);
                var first = new SimulatedProcess(world, "n1") { Disk = disk, Environment = { Directory = users } };
                world.As(first, ChangeAll);
                first.Exit(SimulatedProcess.Killed);
                world.As(
                    new SimulatedProcess(world, "n1") { Disk = disk },
                    () => Assert.Equal("a=real more link=real more moved/e=real new/f=own", Contents(users)));
                world.As(
                    new SimulatedProcess(world, "n2") { Disk = new VirtualDisk($"{scratch}/n2", []) },
                    () => Assert.Equal(real, Contents(users)));
                return Task.CompletedTask;
            },
            seed: 1, _users, _root.FullName);
        Assert.Equal(before, Contents(_users));
        Assert.NotEqual(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(Path.Combine(_users, "b")));
    }

    public void Dispose() => _root.Delete(recursive: true);

    private static void ChangeAll()
    {
        File.CreateSymbolicLink("link", Path.GetFullPath("a"));
        File.AppendAllText("link", " more");
        using (var read = File.OpenHandle("b"))
        {
            File.SetLastWriteTimeUtc(read, DateTime.UnixEpoch);
        }

        File.Delete("b");
        File.Open("c", new FileStreamOptions { Options = FileOptions.DeleteOnClose }).Dispose();
        Directory.CreateDirectory("new");
        File.Move("d", "new/f");
        File.WriteAllText("new/f", "own");
        Directory.Move("folder", "moved");
        _ = File.Open("a", FileMode.Open, FileAccess.Write, FileShare.None); // the kill must free this lock
    }

    private static string Contents(string folder) => string.Join(' ', Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
        .Order(StringComparer.Ordinal).Select(file => $"{Path.GetRelativePath(folder, file)}={File.ReadAllText(file)}"));
}
