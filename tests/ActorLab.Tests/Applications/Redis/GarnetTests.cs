using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

public sealed class GarnetTests
{
    [Theory]
    [InlineData("ready", 20L, "Violated", @"It failed\.$")]
    [InlineData("ran: a Lua script", 20L, "Violated", @"It failed\. Garnet .* ran a Lua script")]
    [InlineData("differs: does not have XADD", 20L, "Undecided", "^Garnet .* does not have XADD.*It failed")]
    [InlineData("differs: does not have XADD", null, "Undecided", "^Garnet")]
    [InlineData("differs: does not have XADD", 5L, "Violated", @"It failed\.$")]
    public void A_difference_takes_only_later_failures_out_of_the_verdict(string line, long? failedAt, string verdict, string sentence)
    {
        var caveats = new GarnetCaveats();
        caveats.Hear(line, at: 1_010);
        RunFinding failure = new(AppJudges.KeepRunning, Basis.Nodes, VerdictKind.Violated, "It failed.") { At = failedAt };
        var result = caveats.Apply(new(1_000, new History([]), [], 30, null, [failure]));

        Assert.Equal(verdict, $"{result.Verdict}");
        Assert.Matches(sentence, result.Sentence);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task The_restore_uses_the_sources_of_the_application()
    {
        var root = Directory.CreateTempSubdirectory("actorlab-test-");
        try
        {
            var repository = root.CreateSubdirectory("repository").FullName;
            var cache = root.CreateSubdirectory("cache").FullName;
            Directory.CreateDirectory($"{repository}/tests");
            await File.WriteAllTextAsync($"{repository}/NuGet.config", """
                <configuration><packageSources><clear /><add key="own" value="missing-feed" /></packageSources></configuration>
                """);
            await File.WriteAllTextAsync($"{cache}/Directory.Build.props", RedisProgram.RestoreSettingsOf($"{repository}/tests/a.cs#Shop"));
            await File.WriteAllTextAsync($"{cache}/Redis.csproj", """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><RestorePackagesPath>empty</RestorePackagesPath></PropertyGroup>
                  <ItemGroup><PackageReference Include="Microsoft.Garnet" Version="2.2.13" /></ItemGroup>
                </Project>
                """);
            var refusal = await Assert.ThrowsAsync<BadInput>(() => AppBuild.Once($"{cache}/Redis.csproj", CancellationToken.None));
            Assert.Contains("missing-feed", refusal.Message, StringComparison.Ordinal);
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }
}
