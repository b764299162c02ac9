using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Tests.Released;

namespace ActorLab.Tests.Lab;

/// <summary>An exception that no command expects ends with one sentence, which names the file with its stack trace.</summary>
public sealed class UnexpectedErrorTests
{
    [LinuxFact]
    [Trait("Tier", "CI")]
    public async Task Lab_does_not_call_it_a_violation()
    {
        var said = await Said.ByShell("\"$@\" > /dev/full", "check", "--help");
        Assert.Equal(ExitCode.Undecided, said.Exit);
        Assert.Contains("   at ", TakeTrace(said.Text, "lab check failed with an unexpected IOException"), StringComparison.Ordinal);
    }

    [LinuxFact]
    [Trait("Tier", "CI")]
    public async Task Pbm_does_not_take_a_full_disk_for_a_reader_that_has_left()
    {
        var said = await Said.ByShell("\"$@\" > /dev/full", "pbm", "--help");
        Assert.Equal(ExitCode.Failed, said.Exit);
        Assert.Contains("   at ", TakeTrace(said.Text, "pbm failed with an unexpected IOException"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pbm_fails_with_it()
    {
        await using var lab = await Console.TestLab.Start();
        var error = new StringWriter();
        var io = new PbmIo(new BrokenReader(), TextWriter.Null, error);
        Assert.Equal(ExitCode.Failed, await PbmProgram.Run([$"{lab.Address}", "--token-file", lab.TokenPath], io, default));
        var trace = TakeTrace($"{error}", "pbm failed with an unexpected NotSupportedException");
        Assert.Contains(nameof(BrokenReader), trace, StringComparison.Ordinal);
    }

    [Fact]
    public void Neither_the_sentence_nor_the_file_has_a_secret()
    {
        var error = new FormatException("bad hunter2\nin two lines.");
        var sentence = UnexpectedError.Report("lab up", error, text => text.Replace("hunter2", "***"));
        Assert.Contains("(bad *** in two lines)", sentence, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", TakeTrace(sentence, "lab up failed"), StringComparison.Ordinal);
    }

    private static string TakeTrace(string said, string beginning)
    {
        var sentence = Regex.Match(said.Trim(), $"^{beginning}.*, and its stack trace is in (.+)$");
        Assert.True(sentence.Success, said);
        var trace = File.ReadAllText(sentence.Groups[1].Value);
        File.Delete(sentence.Groups[1].Value);
        return trace;
    }

    private sealed class BrokenReader : TextReader
    {
        public override int Read() => throw new NotSupportedException("Nobody expects this.");
    }
}
