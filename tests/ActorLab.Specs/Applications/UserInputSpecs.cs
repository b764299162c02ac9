using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Applications;

/// <summary>What the lab does with a user's settings and projects before anything runs.</summary>
[Trait("Tier", "CI")]
public sealed class UserInputSpecs : IDisposable
{
    private const string Unclosed = "# mine\nakka {\n  loglevel = INFO\n\nactorlab.raft {\n  heartbeat-interval = 900ms\n}\n";

    private readonly Workplace _here = new();

    [Theory]
    [InlineData("raft", "--hocon=open.hocon", "open.hocon.*Line 2: this { is never closed")]
    [InlineData("raft", "--hocon=outer.hocon", "open.hocon: Line 2: this { is never closed")]
    [InlineData("raft", "--hocon=early.hocon", "early.hocon.*Line 2: this } closes nothing")]
    [InlineData("raft", "--settings=akka.cluster={ roles = [a]", "akka.cluster.*this { is never closed")]
    [InlineData("akka", "--hocon=outer.hocon", "open.hocon: Line 2: this { is never closed")]
    [InlineData("akka", "--settings=akka.cluster.roles=[a", @"akka.cluster.roles.*this \[ is never closed")]
    public async Task Settings_that_Akka_would_misread_are_refused_with_their_line(string run, string settings, string pattern)
    {
        _here.Write("open.hocon", Unclosed);
        _here.Write("outer.hocon", "include \"open.hocon\"\n");
        _here.Write("early.hocon", "akka { loglevel = INFO }\n}\nactorlab.raft.heartbeat-interval = 900ms\n");

        Assert.Matches(pattern, await _here.Lab(2, "up", "--port=0", $"--run={run}", settings));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Two_first_simulations_of_one_project_at_once_both_run()
    {
        _here.Write("Sums/Sums.csproj", """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup><PackageReference Include="Akka" Version="1.5.75" /></ItemGroup>
            </Project>
            """);
        _here.Write("Sums/Sums.cs", """
            public static class Sums
            {
                public static void Main() { }

                public static void Starts() => Akka.Actor.ActorSystem.Create("sums").Dispose();
            }
            """);
        string[] simulate = ["simulate", "--app=Sums", "--test=Starts", "--runs=1", "--threads=1"];

        var outputs = await Task.WhenAll(_here.Lab(0, simulate), _here.Lab(0, simulate));

        Assert.Contains(outputs, output => output.Contains("waiting for the build of another lab", StringComparison.Ordinal));
    }

    public void Dispose() => _here.Dispose();
}
