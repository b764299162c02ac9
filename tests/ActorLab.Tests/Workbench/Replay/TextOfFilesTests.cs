using System.IO.Pipes;
using System.Text;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>Files that the lab wrote, and somebody saved again; and what is no file, and has no length.</summary>
public sealed class TextOfFilesTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("replay", "{\"name\": 1,\n\"é\": 1}")]
    [InlineData("replay", "{\"kind\": \"simulation\",\n\"é\": 1}")]
    [InlineData("diagram", "{\"format\": 1}\n{\"é\": 1}")]
    public async Task What_is_no_text_is_refused_with_its_line(string command, string text)
    {
        await File.WriteAllTextAsync(_file, text, Encoding.Latin1);
        Assert.Contains("Line 2: this is not valid UTF-8", await Refusal(command, _file), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("replay")]
    [InlineData("diagram")]
    [InlineData("judge")]
    public async Task UTF16_without_a_byte_order_mark_is_refused(string command)
    {
        await File.WriteAllBytesAsync(_file, Encoding.Unicode.GetBytes("{\"format\": 1}"));
        Assert.Contains("Line 1: this is not UTF-8 text", await Refusal(command, _file), StringComparison.Ordinal);
    }

    [Fact]
    public void A_schedule_is_read_in_every_encoding()
    {
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            File.WriteAllText(_file, "{\"format\": 1, \"scenario\": \"raft\", \"steps\": [\"# é\"]}", encoding);
            Assert.Equal("# é", Assert.Single(ScriptFile.Load(_file)!.Steps));
        }
    }

    /// <summary>A device says that its length is 0, and has no end.</summary>
    [LinuxFact]
    public async Task A_device_without_an_end_is_refused()
    {
        foreach (var command in (string[][])[["replay"], ["replay-game"], ["diagram"], ["judge", "linearizable", "--model=register"]])
        {
            Assert.Contains("Line 1: this is not UTF-8 text", await Refusal([.. command, "/dev/zero"]), StringComparison.Ordinal);
        }
    }

    [LinuxFact]
    public void A_recording_without_an_end_is_refused()
    {
        Assert.Equal("/dev/zero, line 1 does not look like a line of a recording.", Assert.Throws<BadRecording>(() => RecordingFile.Load("/dev/zero")).Message);
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        pipe.Write("{}\n"u8);
        Assert.Contains("line 1 is damaged", Assert.Throws<BadRecording>(() => RecordingFile.Load($"/proc/self/fd/{pipe.ClientSafePipeHandle.DangerousGetHandle()}")).Message, StringComparison.Ordinal);
    }

    [LinuxFact]
    public async Task What_begins_as_no_trace_is_not_read_to_its_end()
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out); // It stays open: who waits for its end waits for ever.
        pipe.Write("{\"a\":1}\n"u8);
        Assert.Contains("is not a known trace event", await Refusal("diagram", $"/proc/self/fd/{pipe.ClientSafePipeHandle.DangerousGetHandle()}"), StringComparison.Ordinal);
    }

    [LinuxFact]
    public async Task A_pipe_is_refused_where_a_file_is_read_more_than_once()
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.In);
        Assert.EndsWith(
            " is a pipe or a terminal, but must be a file because it is read more than once.",
            (await Refusal("replay", $"/proc/self/fd/{pipe.SafePipeHandle.DangerousGetHandle()}")).TrimEnd(), StringComparison.Ordinal);
    }

    private static async Task<string> Refusal(params string[] command)
    {
        var error = new StringWriter();
        Assert.Equal(ExitCode.BadInput, await LabCommandLine.Run(command, error));
        return error.ToString();
    }
}
