using System.Text.RegularExpressions;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Paxos;

/// <summary>The first exercise has its reader edit the acceptor, which the test that types the pages cannot do.</summary>
public sealed partial class ExerciseTests
{
    [Fact]
    public void The_code_to_replace_occurs_once_in_the_file_that_the_page_names()
    {
        var exercise = Exercise().Match(Read("docs/start-here.md"));
        Assert.True(exercise.Success, "start-here.md no longer says what to replace in which file.");
        Assert.Equal(1, Read(exercise.Groups["file"].Value).AsSpan().Count(exercise.Groups["code"].ValueSpan));
    }

    private static string Read(string path) => File.ReadAllText(Path.Combine(Repository.Root, path));

    [GeneratedRegex(@"In `(?<file>[^`]+\.cs)`.*?replace\s+`(?<code>[^`]+)`", RegexOptions.Singleline)]
    private static partial Regex Exercise();
}
