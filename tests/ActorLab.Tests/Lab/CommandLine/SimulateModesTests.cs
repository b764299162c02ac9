using System.CommandLine;
using ActorLab.Console;
using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

/// <summary>Each mode of <c>lab simulate</c> has its own help, and refuses what it cannot use before it builds anything.</summary>
public sealed class SimulateModesTests
{
    [Theory]
    [InlineData("", "--tests <PATH> +tests", "drop=")]
    [InlineData("raft", @"--faults .*\[default: none\]", "--app|journal")]
    [InlineData("--app", @"--faults .*\[default: wide\]", "--quiet|--filter|--journal|disk.rot|NAME.run.json")]
    [InlineData("--app x --test", @"--runs .*\[default: 1\]", "--faults|--store|--nodes")]
    [InlineData("--test", "--keep-going", "--faults")]
    [InlineData("--tests", @"--runs .*\[default: 100\]", "--app|--faults|--for|--spread")]
    public async Task The_help_of_a_mode_has_its_own_switches_and_defaults(string mode, string has, string lacks)
    {
        using var help = new StringWriter();
        string[] words = ["simulate", .. mode.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--help"];
        await LabCommandLine.Parse(words).InvokeAsync(new InvocationConfiguration { Output = help });
        Assert.Matches(has, help.ToString());
        Assert.DoesNotMatch(lacks, help.ToString());
    }

    /// <summary>The application does not exist, so a build would end with another sentence.</summary>
    [Theory]
    [InlineData("simulate --app nowhere --faults crsh", "Did you mean crash?")]
    [InlineData("simulate --app nowhere --faults disk", "cannot strike disk")]
    [InlineData("simulate --app nowhere --fault crash", "Did you mean --faults?")]
    [InlineData("simulate --app nowhere --time 7h", "up to 6 hours")]
    [InlineData("simulate --app nowhere --journal as-configured", "--journal")]
    [InlineData("simulate --app nowhere --filter x", "--filter does not apply to an application")]
    [InlineData("simulate --app nowhere --test A --nodes 3", "--nodes does not apply to --test")]
    [InlineData("simulate --app nowhere --test A --store postgres", "--store does not apply to --test")]
    [InlineData("simulate --tests nowhere --for 1m", "--for does not apply to --tests")]
    [InlineData("simulate raft --app nowhere", "a scenario or --app, not both")]
    [InlineData("simulate raft --stall 0", "--stall is for an application")]
    [InlineData("simulate raft --filter x", "--filter is for tests")]
    [InlineData("simulate --test A", "--test is for an application")]
    [InlineData("test --app nowhere --faults crsh", "Did you mean crash?")]
    [InlineData("test --bin nowhere -w echo --faults crsh", "Did you mean crash?")]
    public async Task A_mistake_is_refused_before_any_build(string line, string sentence)
    {
        using var error = new StringWriter();
        Assert.Equal(ExitCode.BadInput, await LabCommandLine.Run(line.Split(' '), error));
        Assert.Contains(sentence, error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--app x --seed-nodes lab --arg --test")]
    [InlineData("--app x --test A --env A=1 B=2 --for 1m --keep-going --spread")]
    public void Values_are_not_taken_for_switches_or_a_scenario(string line) =>
        Assert.Empty(new SimulateModes(AlgorithmIndex.Known).Parse(["simulate", .. line.Split(' ')]).Errors);
}
