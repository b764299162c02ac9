using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Applications;

/// <summary>A program with a package that not every node loads.</summary>
public sealed class ProgramCopiesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");
    private readonly List<string> _remarks = [];
    private readonly ProgramCopies _copies;

    public ProgramCopiesTests()
    {
        var precompiler = new Precompiler(Precompiler.FindCompiler()!, Path.Combine(_folder.FullName, "cache"));
        _copies = new ProgramCopies(Path.Combine(_folder.FullName, "scratch"), precompiler, _remarks.Add);
    }

    [Fact]
    public void A_large_package_is_precompiled_when_a_worker_first_asks_for_it()
    {
        var order = OrderFor("Npgsql");

        Assert.True(MachineCode.IsIn(_copies.Of(order)));
        Assert.True(MachineCode.IsIn(_copies.Of(order)));
        Assert.False(MachineCode.IsIn(_copies.Of(OrderFor("Other"))));
        Assert.Equal(["precompiling Npgsql, once"], _remarks);
    }

    [Fact]
    public void No_compiler_starts_once_the_lab_is_ending()
    {
        _copies.Dispose();

        Assert.False(MachineCode.IsIn(_copies.Of(OrderFor("Npgsql"))));
        Assert.Empty(_remarks);
    }

    public void Dispose()
    {
        _copies.Dispose();
        _folder.Delete(recursive: true);
    }

    private CopyOrder OrderFor(string package)
    {
        var (program, library) = (Path.Combine(_folder.FullName, "App.dll"), Path.Combine(_folder.FullName, $"{package}.dll"));
        var small = Path.Combine(AppContext.BaseDirectory, "Mono.Cecil.Rocks.dll");
        File.Copy(small, program, overwrite: true);
        File.Copy(small, library, overwrite: true);
        var form = new ProgramForm(program, ExtraFolder: null, IsTraced: false, IsAfresh: true, Preempted: "");
        return new(form, library, IsLoadedOnce: true);
    }
}
