using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Applications;

/// <summary>A program with one small package that has no machine code.</summary>
public sealed class PrecompilerTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");
    private readonly string _package;
    private readonly Precompiler _precompiler;
    private int _compilations;

    public PrecompilerTests()
    {
        _package = Path.Combine(_folder.FullName, "Akka.Small.dll");
        File.Copy(Path.Combine(AppContext.BaseDirectory, "Mono.Cecil.Rocks.dll"), _package);
        _precompiler = new(Precompiler.FindCompiler()!, Path.Combine(_folder.FullName, "cache"));
    }

    [Fact]
    public async Task A_package_is_compiled_once_and_again_if_its_image_is_cut_off()
    {
        var original = await File.ReadAllBytesAsync(_package);
        var image = (await Image())!;
        Assert.Equal(image, (await Image())!);
        Assert.Equal(1, _compilations);

        await File.WriteAllBytesAsync(image, (await File.ReadAllBytesAsync(image))[..^1_000]);
        Assert.False(MachineCode.IsIn(image));
        Assert.True(MachineCode.IsIn((await Image())!));
        Assert.Equal(original, await File.ReadAllBytesAsync(_package));
    }

    [Fact]
    public async Task A_file_that_cannot_be_compiled_is_left_alone_for_a_week()
    {
        await File.WriteAllTextAsync(_package, "not an assembly");
        Assert.Null(await Image());
        Assert.Null(await Image());
        Assert.Equal(1, _compilations);

        var failure = _folder.GetDirectories("cache")[0].GetFiles("*.dll", SearchOption.AllDirectories).Single();
        failure.LastWriteTimeUtc -= TimeSpan.FromDays(8);
        Assert.Null(await Image());
        Assert.Null(await Image());
        Assert.Equal(2, _compilations);
    }

    [Fact]
    public async Task A_copy_that_a_context_has_loaded_is_not_written_again()
    {
        var image = (await Image())!;
        var scratch = Path.Combine(_folder.FullName, "scratch");
        var copy = MachineCode.FileFor(image, scratch, isLabs: true);
        File.SetLastWriteTimeUtc(copy, DateTime.UnixEpoch);
        Assert.Equal(copy, MachineCode.FileFor(image, scratch, isLabs: true));
        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(copy));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private Task<string?> Image() => _precompiler.ImageOf(_package, () => [], () => _compilations++, CancellationToken.None);
}
