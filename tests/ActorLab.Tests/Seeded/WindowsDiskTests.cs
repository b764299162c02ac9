using System.IO.MemoryMappedFiles;
using System.Runtime.Versioning;
using System.Security.AccessControl;
using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>On Windows a file has many names, and .NET has more ways to change it. None of them reaches the real file.</summary>
[Collection(nameof(PatchedRuntime))]
[Trait("Tier", "CI")]
[SupportedOSPlatform("windows")]
public sealed class WindowsDiskTests : IDisposable
{
    private const string Real = @"a=real b=real folder\deep\c=real";

    private readonly PatchedRuntime _runtime;
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorlab-test-");
    private readonly string _users;

    public WindowsDiskTests(PatchedRuntime runtime)
    {
        _runtime = runtime;
        _users = _root.CreateSubdirectory("users").FullName;
        Directory.CreateDirectory(Path.Combine(_users, @"folder\deep"));
        foreach (var name in new[] { "a", "b", @"folder\deep\c" })
        {
            File.WriteAllText(Path.Combine(_users, name), "real");
        }
    }

    [WindowsTheory]
    [InlineData(nameof(Changes.AppendByEveryName), @"a=real12345 b=real folder\deep\c=real")]
    [InlineData(nameof(Changes.CopyMoveAndReplace), @"b=own backup=real moved\deep\c=real moved\new=real")]
    [InlineData(nameof(Changes.Delete), "")]
    [InlineData(nameof(Changes.WriteAsynchronously), @"a=own b=own folder\deep\c=real")]
    [InlineData(nameof(Changes.WriteThroughMapping), @"a=seal b=real folder\deep\c=real")]
    [InlineData(nameof(Changes.CreateWithAcl), @"a= b=real folder\deep\c=real")]
    [InlineData(nameof(Changes.SetDatesAndAttributes), Real)]
    [InlineData(nameof(Changes.UseLongPath), Real)]
    [InlineData(nameof(Changes.LeaveLocked), Real)]
    public async Task A_change_stays_on_its_host_and_survives_a_restart(string change, string expected)
    {
        var before = RealEntries();
        await _runtime.Run(
            static world =>
            {
                var arguments = world.Driver.Environment.Arguments;
                var (users, scratch, change, expected) = (arguments[0], arguments[1], arguments[2], arguments[3]);
                var disk = new VirtualDisk(Path.Combine(scratch, "n1"), []);
                var first = new SimulatedProcess(world, "n1") { Disk = disk, Environment = { Directory = users } };
                world.As(first, typeof(Changes).GetMethod(change)!.CreateDelegate<Action>());
                first.Exit(SimulatedProcess.Killed);
                world.As(new SimulatedProcess(world, "n1") { Disk = disk }, () => Assert.Equal(expected, Contents(users)));
                var other = new SimulatedProcess(world, "n2") { Disk = new VirtualDisk(Path.Combine(scratch, "n2"), []) };
                world.As(other, () => Assert.Equal(Real, Contents(users)));
                return Task.CompletedTask;
            },
            seed: 1, _users, _root.FullName, change, expected);
        Assert.Equal(Real, Contents(_users));
        Assert.Equal(before, RealEntries());
    }

    public void Dispose() => FileTree.Delete(_root.FullName);

    private static string Contents(string folder) => string.Join(' ', Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
        .Order(StringComparer.Ordinal).Select(file => $"{Path.GetRelativePath(folder, file)}={File.ReadAllText(file)}"));

    private List<string> RealEntries() => [.. Directory.GetFileSystemEntries(_users, "*", SearchOption.AllDirectories)
        .Select(path => $"{path} {File.GetAttributes(path)} {File.GetLastWriteTimeUtc(path):O}")];

    private static class Changes
    {
        public static void AppendByEveryName()
        {
            var full = Path.GetFullPath("a");
            File.AppendAllText("a", "1");
            File.AppendAllText(full.ToUpperInvariant(), "2");
            File.AppendAllText($@"\\?\{full}", "3");
            File.AppendAllText($@"\\.\{full}".Replace('\\', '/'), "4");
            Directory.SetCurrentDirectory("folder");
            File.AppendAllText("../a", "5");
        }

        public static void CopyMoveAndReplace()
        {
            File.Copy("a", @"folder\new");
            File.Move("a", "draft");
            File.WriteAllText("draft", "own");
            File.Replace("draft", "b", "backup");
            Directory.Move("folder", "moved");
        }

        public static void Delete()
        {
            File.Delete("a");
            File.Open("b", new FileStreamOptions { Options = FileOptions.DeleteOnClose }).Dispose();
            Directory.Delete("folder", recursive: true);
            Assert.Empty(Directory.GetFileSystemEntries("."));
        }

        public static void WriteAsynchronously()
        {
            File.WriteAllTextAsync("a", "own").Wait();
            using var from = File.Open("a", new FileStreamOptions { Options = FileOptions.Asynchronous });
            using var handle = File.OpenHandle("b", FileMode.Create, FileAccess.Write, options: FileOptions.Asynchronous);
            using var to = new FileStream(handle, FileAccess.Write, bufferSize: 0, isAsync: true);
            from.CopyToAsync(to).Wait();
        }

        public static void WriteThroughMapping()
        {
            using var mapping = MemoryMappedFile.CreateFromFile("a");
            using var view = mapping.CreateViewAccessor();
            view.Write(0, (byte)'s');
        }

        public static void CreateWithAcl()
        {
            new FileInfo("a").Create(FileMode.Create, FileSystemRights.Write, FileShare.None, 1, FileOptions.None, null).Dispose();
            new DirectoryInfo("new").Create(new DirectoryInfo("folder").GetAccessControl());
            Assert.True(Directory.Exists("new"));
        }

        public static void SetDatesAndAttributes()
        {
            File.SetLastWriteTimeUtc("a", DateTime.UnixEpoch);
            Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc("a"));
            Thread.Sleep(TimeSpan.FromHours(1)); // virtual time
            File.WriteAllText("b", "real");
            File.SetAttributes("b", FileAttributes.ReadOnly);
            Assert.Equal(DateTime.UtcNow, File.GetLastWriteTimeUtc("b"), TimeSpan.FromSeconds(1));
        }

        public static void UseLongPath()
        {
            var name = new string('x', 250);
            File.WriteAllText(name, "own");
            Assert.Equal("own", File.ReadAllText(name));
            File.Delete(name);
        }

        public static void LeaveLocked() => File.Open("a", FileMode.Open, FileAccess.Write, FileShare.None);
    }

    private sealed class WindowsTheoryAttribute : TheoryAttribute
    {
        public WindowsTheoryAttribute() => Skip = OperatingSystem.IsWindows() ? null : "It needs Windows.";
    }
}
