using System.IO.MemoryMappedFiles;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>A loss of power leaves every file as a real file system could, under its newest name.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class PowerLossTests(PatchedRuntime runtime) : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorlab-test-");

    [Fact]
    public Task What_was_not_synced_is_lost() => Run(static world =>
    {
        var host = new Machine(world);
        host.Do(() =>
        {
            File.WriteAllText("new", "lost");
            WriteAndSync("appended", "kept");
            File.AppendAllText("appended", " lost");
            var open = new FileStream("open", FileMode.Create, FileAccess.Write, FileShare.None);
            open.Write("lost"u8);
            open.Flush();
        });
        Assert.Equal(["appended (as last synced)", "new (now empty)", "open (now empty)"], host.LosePower());
        Assert.Equal("appended=kept new= open=", host.Contents());
        return Task.CompletedTask;
    });

    [Fact]
    public Task A_file_that_is_renamed_before_it_is_synced_replaces_the_old_one_with_nothing() => Run(static world =>
    {
        var host = new Machine(world);
        host.Do(() =>
        {
            WriteAndSync("right", "old");
            WriteAndSync("draft", "new");
            File.Move("draft", "right", overwrite: true);
            WriteAndSync("wrong", "old");
            File.WriteAllText("draft", "new");
            File.Move("draft", "wrong", overwrite: true);
        });
        Assert.Equal(["wrong (now empty)"], host.LosePower());
        Assert.Equal("right=new wrong=", host.Contents());
        return Task.CompletedTask;
    });

    [Fact]
    public Task Every_way_to_sync_counts() => Run(static world =>
    {
        var host = new Machine(world);
        host.Do(() =>
        {
            using (var mapped = MemoryMappedFile.CreateFromFile("mapped", FileMode.Create, null, 1))
            {
                using var view = mapped.CreateViewAccessor();
                view.Write(0, (byte)'m');
                view.Flush();
            }

            File.WriteAllText("reopened", "r");
            using (var again = File.OpenHandle("reopened", access: FileAccess.Write))
            {
                RandomAccess.FlushToDisk(again);
            }

            using (var closed = File.OpenHandle("closed", FileMode.Create, FileAccess.Write, options: FileOptions.WriteThrough))
            {
                RandomAccess.Write(closed, "c"u8, 0);
            }

            RandomAccess.Write(File.OpenHandle("through", FileMode.Create, FileAccess.Write, options: FileOptions.WriteThrough), "t"u8, 0);
        });
        Assert.Empty(host.LosePower());
        Assert.Equal("closed=c mapped=m reopened=r through=t", host.Contents());
        return Task.CompletedTask;
    });

    [Fact]
    public Task The_system_writes_old_data_back_by_itself() => Run(static async world =>
    {
        var host = new Machine(world);
        host.Do(() => File.WriteAllText("log", "old"));
        await Task.Delay(TimeSpan.FromSeconds(31));
        host.Do(() => File.AppendAllText("log", " young"));
        host.LosePower();
        Assert.Equal("log=old", host.Contents());
    });

    [Fact]
    public Task A_file_that_is_overwritten_is_old_new_or_empty() => Run(static world =>
    {
        var host = new Machine(world);
        Assert.Equal(["", "new", "old"], Outcomes(host, "old", () => File.WriteAllText("file", "new")));
        Assert.Equal(["", "old"], Outcomes(host, "old", () => File.WriteAllText("file", "old")));
        Assert.Equal(["", "new", "old"], Outcomes(host, "old", () =>
        {
            WriteAndSync("draft", "new");
            File.Copy("draft", "file", overwrite: true);
            File.Delete("draft");
        }));
        Assert.Equal(["o", "old", "one"], Outcomes(host, "old", () =>
        {
            using var file = File.OpenHandle("file", access: FileAccess.Write);
            RandomAccess.SetLength(file, 1);
            RandomAccess.Write(file, "ne"u8, 1);
        }));
        return Task.CompletedTask;
    });

    [Fact]
    public Task Pages_reach_the_disk_one_by_one_and_untouched_ones_stay() => Run(static world =>
    {
        var host = new Machine(world);
        Assert.Equal([Pages("a"), Pages("ab"), Pages("abc")], Outcomes(host, Pages("a"), () => File.AppendAllText("file", Pages("bc"))));
        Assert.Equal([Pages("aaa"), Pages("aba"), Pages("baa"), Pages("bba")], Outcomes(host, Pages("aaa"), () =>
        {
            using var file = new StreamWriter(File.OpenWrite("file"));
            file.Write(Pages("bb"));
        }));
        return Task.CompletedTask;
    });

    public void Dispose() => _root.Delete(recursive: true);

    private static string Pages(string letters) => string.Concat(letters.Select(letter => new string(letter, PowerLossOutcomes.PageBytes)));

    private static List<string> Outcomes(Machine host, string synced, Action write)
    {
        var outcomes = new SortedSet<string>(StringComparer.Ordinal);
        for (var loss = 0; loss < 80; loss++)
        {
            host.Do(() => WriteAndSync("file", synced));
            host.Do(write);
            host.LosePower();
            outcomes.Add(host.Contents()["file=".Length..]);
        }

        return [.. outcomes];
    }

    private static void WriteAndSync(string path, string text)
    {
        using var file = new FileStream(path, FileMode.Create);
        file.Write(System.Text.Encoding.UTF8.GetBytes(text));
        file.Flush(flushToDisk: true);
    }

    private Task Run(Func<World, Task> test) => UnsyncedFiles.IsSupported
        ? runtime.Run(test, seed: 1, _root.CreateSubdirectory("users").FullName, _root.FullName)
        : Task.CompletedTask;

    /// <summary>A host whose process works in the user's folder, which is the driver's first argument.</summary>
    private sealed class Machine
    {
        private readonly World _world;
        private readonly VirtualDisk _disk;
        private SimulatedProcess _process;
        private Dice _dice = new(1);

        public Machine(World world)
        {
            _world = world;
            var unsynced = new UnsyncedFiles((delay, work) => world.After(delay, world.Driver, work));
            world.Finished += unsynced.Dispose;
            _disk = new VirtualDisk($"{world.Driver.Environment.Arguments[1]}/n1", []) { Unsynced = unsynced };
            _process = Start();
        }

        public void Do(Action work) => _world.As(_process, work);

        public List<string> LosePower()
        {
            var changed = _disk.Unsynced!.LosePower(ref _dice);
            _process.Exit(SimulatedProcess.Killed);
            _process = Start();
            return changed;
        }

        public string Contents()
        {
            var files = "";
            Do(() => files = string.Join(
                ' ', Directory.GetFiles(".").Order().Select(file => $"{Path.GetFileName(file)}={File.ReadAllText(file)}")));
            return files;
        }

        private SimulatedProcess Start() =>
            new(_world, "n1") { Disk = _disk, Environment = { Directory = _world.Driver.Environment.Arguments[0] } };
    }
}
