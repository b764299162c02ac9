using System.IO.Compression;
using System.Text;
using ActorLab.Core;

namespace ActorLab.Tests.Console;

public sealed class StrictTextReaderTests
{
    private const string Text = "a = \"café\"\n€ 𝄞\r\nend";

    public static TheoryData<string, byte[]> Saved { get; } = new()
    {
        { "UTF-8", Encoding.UTF8.GetBytes(Text) },
        { "UTF-8 with a mark", [.. Encoding.UTF8.GetPreamble(), .. Encoding.UTF8.GetBytes(Text)] },
        { "UTF-16 with a mark", [.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes(Text)] },
        { "UTF-16, big end first, with a mark", [.. Encoding.BigEndianUnicode.GetPreamble(), .. Encoding.BigEndianUnicode.GetBytes(Text)] },
        { "gzip", Packed(Encoding.UTF8.GetBytes(Text)) },
        { "UTF-16 in gzip", Packed([.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes(Text)]) },
    };

    [Theory]
    [MemberData(nameof(Saved))]
    public void It_is_the_same_text(string how, byte[] bytes)
    {
        Assert.Equal((how, Text), (how, Read(bytes)));
        Assert.Equal((how, Text), (how, Read(new Drops(bytes))));
    }

    /// <summary>Buffers end anywhere, also within a character.</summary>
    [Fact]
    public void A_long_text_has_all_its_characters()
    {
        var text = string.Concat(Enumerable.Range(0, 40_000).Select(i => i % 3 == 0 ? "é€" : "𝄞\n"));
        Assert.Equal(text, Read(Encoding.UTF8.GetBytes(text)));
        Assert.Equal(text, Read(Encoding.Unicode.GetBytes("\uFEFF" + text)));
    }

    [Theory]
    [InlineData(new byte[] { (byte)'a', (byte)'\n', (byte)'c', 0xE9, (byte)'\n' }, "Line 2: this is not valid UTF-8")]
    [InlineData(new byte[] { (byte)'a', (byte)'b', 0xC3 }, "Line 1: this is not valid UTF-8")]
    [InlineData(new byte[] { 0xFF, 0xFE, 0x61, 0x00, 0x0A, 0x00, 0x00, 0xD8, 0x61, 0x00 }, "Line 2: this is not valid UTF-16")]
    [InlineData(new byte[] { 0xFF, 0xFE, 0x61, 0x00, 0x62 }, "Line 1: this is not valid UTF-16")]
    [InlineData(new byte[] { (byte)'a', 0, (byte)'b', 0 }, "Line 1: this is not UTF-8 text: it contains a NUL character.")]
    [InlineData(new byte[] { 0x1F, 0x8B, 8, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 }, "This gzip file is damaged.")]
    public void What_is_no_text_is_refused_with_its_line(byte[] bytes, string sentence) =>
        Assert.StartsWith(sentence, Assert.Throws<FormatException>(() => Read(bytes)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_wrong_byte_far_into_a_file_is_refused_with_its_line() => Assert.StartsWith(
        "Line 30001: this is not valid UTF-8",
        Assert.Throws<FormatException>(() => Read([.. Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("é\n", 30_000))), 0xE9, 10]))
            .Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_packed_file_that_was_cut_off_is_refused() => Assert.Equal(
        "This gzip file is damaged.",
        Assert.Throws<FormatException>(() => Read(Packed(Encoding.UTF8.GetBytes(string.Concat(Enumerable.Range(0, 9_000))))[..^2000])).Message);

    /// <summary>A pipe has no length, and a small file may unpack to any size.</summary>
    [Fact]
    public void The_limit_holds_for_what_is_read()
    {
        Assert.Equal("12345", Read(Encoding.UTF8.GetBytes("12345"), 5));
        var error = Assert.Throws<FormatException>(() => Read(Packed(new byte[4 << 20].Select(_ => (byte)'\n').ToArray()), 1 << 20));
        Assert.EndsWith("The text is longer than 1 MiB.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_line_without_an_end_is_not_read_for_ever()
    {
        var bytes = new byte[8 << 20];
        Array.Fill(bytes, (byte)'x');
        "ok\n"u8.CopyTo(bytes);
        using var reader = new StrictTextReader(new MemoryStream(bytes)) { MaxLineLength = 1 << 20 };
        Assert.Equal("ok", reader.ReadLine());
        Assert.Equal("Line 2: it is longer than 1 MiB.", Assert.Throws<FormatException>(() => reader.ReadLine()).Message);
        bytes.AsSpan().Fill((byte)'\n');
        using var lines = new StrictTextReader(new MemoryStream(bytes)) { MaxLineLength = 1 << 20 };
        Assert.Equal(bytes.Length, lines.ReadToEnd().Length);
    }

    private static string Read(byte[] bytes, long mostBytes = long.MaxValue) => Read(new MemoryStream(bytes), mostBytes);

    private static string Read(Stream bytes, long mostBytes = long.MaxValue)
    {
        using var reader = new StrictTextReader(bytes, mostBytes);
        return reader.ReadToEnd();
    }

    private static byte[] Packed(byte[] bytes)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(bytes);
        }

        return packed.ToArray();
    }

    /// <summary>A pipe that gives one byte at a time.</summary>
    private sealed class Drops(byte[] bytes) : MemoryStream(bytes)
    {
        public override bool CanSeek => false;

        public override int Read(Span<byte> buffer) => base.Read(buffer[..Math.Min(buffer.Length, 1)]);
    }
}
