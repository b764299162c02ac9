using System.Text;
using ActorLab.Cluster;
using CsCheck;

namespace ActorLab.Tests.Lab;

public sealed class LineReaderTests
{
    private const int Limit = 16;

    [Fact]
    public void Windows_line_ends_marks_and_empty_lines_are_left_out() =>
        Assert.Equal(["a", "b", "c"], Read("\uFEFFa\r\n\r\n\uFEFFb\n\nc", 1));

    [Fact]
    public void Lines_do_not_depend_on_how_the_pipe_cuts_them() =>
        Gen.Select(Gen.String[Gen.Char["xy"], 1, 3 * Limit].List[0, 8], Gen.Int[1, 2 * Limit]).Sample(
            (lines, piece) => Assert.Equal(
                lines.Select(line => line.Length < Limit ? line : $"long {line[..Limit]}"),
                Read(string.Concat(lines.Select(line => $"{line}\n")), piece)),
            seed: "0N0XIzNsQ0O2", iter: 500, threads: 1);

    private static List<string> Read(string text, int piece)
    {
        var lines = new List<string>();
        new LineReader(new Trickle(Encoding.UTF8.GetBytes(text), piece), Limit)
            .ReadAll(line => lines.Add(Encoding.UTF8.GetString(line)), start => lines.Add($"long {Encoding.UTF8.GetString(start)}"));
        return lines;
    }

    private sealed class Trickle(byte[] bytes, int piece) : MemoryStream(bytes)
    {
        public override int Read(Span<byte> buffer) => base.Read(buffer[..Math.Min(piece, buffer.Length)]);
    }
}
