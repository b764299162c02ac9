using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Tests.Isolation;
using ActorLab.Tests.Released;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>A lack of memory is no verdict: not a crash, and not a violation.</summary>
public sealed class OutOfMemoryTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("judge isolation --json", "{:process 0 :type :ok :value [[:append # 1]]}")]
    [InlineData("judge linearizable --model register", "{:process # :type :invoke :f :write :value #} {:process # :type :ok :f :write :value #}")]
    [InlineData("diagram", """{"index":#,"at":#,"kind":"fault","where":"n1","text":"no cut"}""")]
    [Trait("Tier", "Weekly")]
    public async Task A_command_ends_with_a_sentence_and_3(string command, string line)
    {
        await File.WriteAllLinesAsync(_file, Enumerable.Range(0, 200_000).Select(i => line.Replace("#", $"{i}", StringComparison.Ordinal)));
        var start = OwnProgram.StartInfo([.. command.Split(' '), _file]);
        start.Environment["DOTNET_GCHeapHardLimit"] = "0x2000000";
        var (exit, text, _) = await Said.By(start);
        Assert.Contains("Not decided: the memory ran out. This process may use 32 MiB", text, StringComparison.Ordinal);
        Assert.Equal(command.Contains("--json", StringComparison.Ordinal), text.Contains("\"exit\":3", StringComparison.Ordinal));
        Assert.Equal(3, exit);
    }

    [Fact]
    public void Checker_and_simulator_do_not_blame_the_property_that_was_running()
    {
        var (scenario, options) = MutantMatrix.RunsOf(ToyDatabase.Family, new SimulatorSetting(""));
        scenario = scenario with { Properties = [new Property.Always("Hungry", "It needs memory.", _ => throw new OutOfMemoryException())] };
        Assert.Throws<OutOfMemoryException>(() => Simulator.Run(scenario, options with { Properties = scenario.Properties }));
        Assert.Throws<OutOfMemoryException>(() => ModelChecker.Check(scenario, new CheckOptions()));
    }
}
