using ActorLab.Console;

namespace ActorLab.Tests.Console;

/// <summary>Without an address, <c>pbm</c> means the lab of the current folder.</summary>
public sealed class FolderLabTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-").FullName;

    public FolderLabTests() => File.WriteAllText(RunFile, """{ "port": 9200, "tokenFile": "own.token" }""");

    private string RunFile => Path.Combine(_folder, FolderLab.RunFile);

    [Theory]
    [InlineData("raft status", 9200, "own.token")]
    [InlineData("--token-file other.token raft status", 9200, "other.token")]
    [InlineData("127.0.0.1:9110 raft status", 9110, "9110.token")]
    public void A_running_lab_is_found_unless_another_is_named(string line, int port, string token)
    {
        using var held = Hold();
        var options = PbmOptions.Parse(line.Split(' ')).OrLabIn(_folder);
        Assert.Equal((port, token), (options.Address.Port, Path.GetFileName(options.TokenPath(_ => null))));
    }

    [Fact]
    public void A_lab_that_has_ended_is_not()
    {
        Hold().Dispose();
        Assert.Equal(PbmAddress.Default, PbmOptions.Parse([]).OrLabIn(_folder).Address);
    }

    [Fact]
    public void A_damaged_file_does_not_send_the_command_to_another_lab()
    {
        using var held = Hold();
        File.WriteAllText(RunFile, "[");
        Assert.Throws<BadInput>(() => PbmOptions.Parse([]).OrLabIn(_folder));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private FileStream Hold() => new(Path.Combine(_folder, FolderLab.LockFile), FileMode.Create, FileAccess.ReadWrite, FileShare.None);
}
