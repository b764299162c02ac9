using System.Security.Cryptography;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

public sealed class PrivateRuntimeTests : IDisposable
{
    private readonly DirectoryInfo _cache = Directory.CreateTempSubdirectory("actorlab-cache-");

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Two_makers_at_once_leave_one_copy_and_the_installed_runtime_as_it_was()
    {
        var installed = SHA256.HashData(await File.ReadAllBytesAsync(typeof(object).Assembly.Location));
        using var both = new Barrier(2);
        var made = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => Task.Factory.StartNew(
            () => PrivateRuntime.Require(_cache.FullName, _ => both.SignalAndWait()),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        Assert.Equal(made[0], made[1]);
        Assert.Equal(Path.GetDirectoryName(made[0]), Assert.Single(_cache.GetDirectories()).FullName);
        Assert.Equal(made[0], PrivateRuntime.Require(_cache.FullName, _ => Assert.Fail("It is made again.")));
        Assert.Equal(installed, SHA256.HashData(await File.ReadAllBytesAsync(typeof(object).Assembly.Location)));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void A_damaged_copy_is_made_again()
    {
        var program = PrivateRuntime.Require(_cache.FullName, _ => { });
        var length = new FileInfo(program).Length;
        File.WriteAllText(program, "");

        Assert.Equal(length, new FileInfo(PrivateRuntime.Require(_cache.FullName, _ => { })).Length);
        Assert.Single(_cache.GetDirectories());
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void A_copy_is_private_and_older_ones_go_unless_a_lab_is_using_them()
    {
        var (old, used) = (_cache.CreateSubdirectory("runtime-9.0.0-old"), _cache.CreateSubdirectory("runtime-9.0.1-used"));
        var other = _cache.CreateSubdirectory("other");
        File.WriteAllText(Path.Combine(used.FullName, RuntimeCache.Contents), "");
        using var inUse = File.OpenRead(Path.Combine(used.FullName, RuntimeCache.Contents));

        var copy = Directory.GetParent(PrivateRuntime.Require(_cache.FullName, _ => { }))!;

        Assert.Equal([false, true, true], new[] { old, used, other }.Select(folder => Directory.Exists(folder.FullName)));
        Assert.All(copy.GetFileSystemInfos("*", SearchOption.AllDirectories).Append(copy), one => Assert.True(RuntimeCache.IsPrivate(one)));
    }

    [Fact]
    public void A_runtime_that_lacks_a_hook_is_refused_by_name_and_version()
    {
        var refusal = Assert.Throws<CannotSimulate>(
            () => PrivateRuntime.Require(_cache.FullName, _ => { }, null, [new HookSite("Gone", new("System.DateTime", "Yesterday()"))]));
        Assert.StartsWith($".NET {Environment.Version} lacks System.DateTime.Yesterday()", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(_cache.GetFileSystemInfos());
    }

    [Fact]
    public void The_installed_runtime_is_refused() => Assert.Throws<CannotSimulate>(Hooks.Install);

    public void Dispose() => _cache.Delete(recursive: true);
}
