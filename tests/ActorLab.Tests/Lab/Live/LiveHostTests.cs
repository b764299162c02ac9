using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Live;

/// <summary>Who may read the live page, how it is fed, and what it offers.</summary>
public sealed class LiveHostTests
{
    [Fact]
    public void A_code_works_once_and_codes_and_sessions_expire()
    {
        var clock = new SetClock();
        var access = new PageAccess(clock);
        var (code, unused) = (access.NewCode(), access.NewCode());
        Assert.False(access.Admits(code));
        var session = access.Exchange(code)!;
        Assert.Null(access.Exchange(code));
        clock.Now += PageAccess.CodeLife;
        Assert.Null(access.Exchange(unused));
        Assert.True(access.Admits(session));
        clock.Now += PageAccess.SessionLife;
        Assert.False(access.Admits(session));
    }

    [Fact]
    public async Task A_reader_that_stalls_holds_nobody_up_and_then_gets_the_newest_frame()
    {
        var made = 0;
        var stream = new FrameStream(_ => Task.FromResult((new Frame(++made, [], [], []), false)), Serilog.Core.Logger.None);
        var readers = Enumerable.Range(0, FrameStream.MaxReaders).Select(_ => stream.Join()!).ToList();
        Assert.Null(stream.Join());
        using var end = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        _ = stream.Run(end.Token);
        for (var i = 0; i < 10; i++)
        {
            stream.Wake();
            await readers[^1].ReadAsync(end.Token);
        }

        Assert.True((int)JsonNode.Parse(await readers[0].ReadAsync(end.Token))!["now"]! >= 10);
        await end.CancelAsync();
    }

    [Theory]
    [InlineData(3)]
    [InlineData(9)]
    public void Every_offered_mutant_builds_and_has_the_messages_that_its_rules_name(int nodes)
    {
        Assert.NotEmpty(LiveMutants.All);
        foreach (var (_, recipe, form) in LiveMutants.All)
        {
            var names = MessageNames.Of(form.For(new ScenarioRequest(NodeId.Range(nodes).ToSeq(), Map<string, int>.Empty, null!)));
            Assert.Empty(recipe.Rules.Select(rule => rule.Message).OfType<string>().Except(names));
        }
    }

    [Fact]
    public void No_file_of_the_page_names_an_algorithm()
    {
        var names = new Regex($@"\b({string.Join('|', Classics.All.Select(algorithm => algorithm.Name))})\b", RegexOptions.IgnoreCase);
        string[] folders = ["base", "figure", "live", "run", "stage"];
        Assert.All(
            folders.SelectMany(folder => Directory.GetFiles(Path.Combine(Repository.Root, "src", "Browser", "Web", folder))),
            file => Assert.DoesNotMatch(names, File.ReadAllText(file)));
    }

    private sealed class SetClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
