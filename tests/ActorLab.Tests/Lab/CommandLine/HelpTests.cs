using System.Text.RegularExpressions;
using ActorLab.Tests.Released;

namespace ActorLab.Tests.Lab;

/// <summary>The help of every command, as a user gets it.</summary>
[Trait("Tier", "CI")]
public sealed class HelpTests
{
    private const int MaxUngrouped = 12;

    /// <summary>Each help takes a process, so the tests share them.</summary>
    private static readonly Lazy<Task<Dictionary<string, string>>> Helps = new(ReadAll);

    [Fact]
    public async Task No_help_has_a_retired_word() => Assert.All(await Helps.Value, help =>
    {
        // The command lab judge, and the tool of lab mutants that stands for it, keep their name.
        var text = Regex.Replace(help.Value, @"(?m)(lab|bench|or|^ ) judge\b", "");
        Assert.DoesNotMatch(@"(?i)\b(judg\w+|claims?|story|stories|worlds?|storms?|seeds|the cut|a cut)\b", text);
        Assert.DoesNotMatch(@"(?<![\w-])(paxos|decree)(?![\w-])", text);
    });

    [Fact]
    public async Task A_long_list_has_every_option_under_a_heading() => Assert.All(await Helps.Value, help =>
    {
        var list = Regex.Match(help.Value, @"(?m)^Options:\n(( .*)?\n)*").Value;
        if (Regex.Count(list, "(?m)^  -") > MaxUngrouped)
        {
            Assert.Matches(@"\AOptions:\n( [A-Z].*:\n(  -.*\n)+\n)+  -\?, -h, --help .*\n+\z", list);
        }
        else
        {
            Assert.DoesNotMatch("(?m)^ [A-Z]", list);
        }
    });

    [Theory]
    [InlineData("test", "--app")]
    [InlineData("up", "--data")]
    public async Task Help_is_not_taken_for_the_value_of_a_switch(string command, string option)
    {
        var (exit, text, _) = await Said.By(command, option, "--help");

        Assert.Equal((0, (await Helps.Value)[command]), (exit, text.ReplaceLineEndings("\n")));
    }

    private static async Task<Dictionary<string, string>> ReadAll()
    {
        var helps = new Dictionary<string, string>();
        var waiting = new Queue<string>(["", "simulate raft", "simulate --app", "simulate --test", "simulate --tests"]);
        while (waiting.TryDequeue(out var command))
        {
            var (exit, text, _) = await Said.By([.. command.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--help"]);
            Assert.Equal(0, exit);
            helps[command] = text.ReplaceLineEndings("\n");
            var commands = Regex.Match(helps[command], @"(?m)^Commands:\n(( .*)?\n)*").Value;
            foreach (Match name in Regex.Matches(commands, @"(?m)(?<=^  )[a-z][\w-]*"))
            {
                waiting.Enqueue($"{command} {name.Value}".Trim());
            }
        }

        Assert.Contains("judge isolation", helps.Keys);
        return helps;
    }
}
