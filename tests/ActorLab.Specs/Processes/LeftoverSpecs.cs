namespace ActorLab.Specs.Processes;

[Trait("Tier", "Weekly")]
public sealed class LeftoverSpecs
{
    [Fact]
    public async Task A_killed_node_leaves_nothing_in_the_temporary_folder()
    {
        var temporary = Directory.CreateTempSubdirectory("left-");
        try
        {
            await using var lab = await LabProcess.StartWith(
                start =>
                {
                    start.Environment["TMPDIR"] = temporary.FullName;
                    start.Environment.Remove("DOTNET_EnableDiagnostics");
                },
                "--nodes=1", "--run=none");
            Assert.Equal(0, (await lab.Pbm("node kill n1")).Exit);
            await lab.End();

            Assert.Empty(temporary.GetFileSystemInfos());
        }
        finally
        {
            temporary.Delete(recursive: true);
        }
    }
}
