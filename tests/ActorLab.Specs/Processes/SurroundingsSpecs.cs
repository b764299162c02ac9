namespace ActorLab.Specs.Processes;

/// <summary>What a lab takes from the folder and the environment that it is started in.</summary>
[Trait("Tier", "Weekly")]
public sealed class SurroundingsSpecs
{
    [Fact]
    public async Task A_web_projects_settings_are_ignored_and_the_users_collector_settings_are_kept()
    {
        var project = LabProcess.NewFolder();
        await File.WriteAllTextAsync(Path.Combine(project, "appsettings.json"), "{ half written");
        await using (var lab = await LabProcess.StartWith(
            start =>
            {
                start.WorkingDirectory = project;
                start.Environment["Kestrel__Endpoints__Web__Url"] = "no address";
                start.Environment["DOTNET_gcConcurrent"] = "0";
                start.Environment.Remove("DOTNET_TieredPGO");
            },
            "--nodes=1", "--store=memory"))
        {
            var node = Assert.Single(await lab.NodePids());
            if (OperatingSystem.IsLinux())
            {
                var variables = (await File.ReadAllTextAsync($"/proc/{node}/environ")).Split('\0').Where(one => one.StartsWith("DOTNET_", StringComparison.Ordinal));
                Assert.Contains("DOTNET_gcConcurrent=0", variables);
                Assert.Contains("DOTNET_TieredPGO=0", variables);
                var runtime = await File.ReadAllTextAsync($"{new FileInfo($"/proc/{node}/exe").LinkTarget}.runtimeconfig.json");
                Assert.Contains("\"System.GC.LOHThreshold\": 1048576", runtime, StringComparison.Ordinal);
            }
        }

        Directory.Delete(project, recursive: true);
    }
}
