using System.Text;
using ActorLab.Cluster;

namespace ActorLab.Tests.Lab;

public sealed class ChildOutputTests
{
    [Fact]
    public async Task A_long_line_is_cut_and_the_next_one_is_whole()
    {
        var lengths = new List<int>();
        await ChildOutput.Follow(Pipe($"{new string('x', 1 << 20)}\nnext\n"), line => lengths.Add(line.Length));
        Assert.Equal([ChildOutput.MaxLineBytes, 4], lengths);
    }

    [Fact]
    public async Task Of_many_lines_the_first_and_the_last_are_kept() =>
        Assert.Equal(["100", "101", "998", "999"], await ChildOutput.Ends(Pipe(string.Join('\n', Enumerable.Range(100, 900))), letters: 6));

    private static StreamReader Pipe(string text) => new(new MemoryStream(Encoding.UTF8.GetBytes(text)));
}
