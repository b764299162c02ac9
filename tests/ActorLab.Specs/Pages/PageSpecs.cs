using System.Text;

namespace ActorLab.Specs.Pages;

/// <summary>Claim: a reader who follows a page from top to bottom, and types what it says, sees what it shows.</summary>
public sealed class PageSpecs(ITestOutputHelper output, PageCount count) : IClassFixture<PageCount>
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan LongLimit = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan SettleLimit = TimeSpan.FromSeconds(20);

    internal static string Root
    {
        get
        {
            var root = new DirectoryInfo(AppContext.BaseDirectory);
            while (!File.Exists(Path.Combine(root.FullName, "ActorLab.sln")))
            {
                root = root.Parent ?? throw new SpecFailure("This test looks for the pages, above its own folder.");
            }

            return root.FullName;
        }
    }

    public static TheoryData<string> Names => [.. Manual.Prepend("README.md")];

    /// <summary>The pages below <c>docs</c>.</summary>
    internal static IEnumerable<string> Manual => Directory.GetFiles(Path.Combine(Root, "docs"), "*.md", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Root, file).Replace('\\', '/')).Order(StringComparer.Ordinal);

    [Theory]
    [MemberData(nameof(Names))]
    public void Its_commands_and_hints_can_be_read(string name) => Assert.Empty(Page.Read(Root, name).Faults);

    [Theory]
    [InlineData("docs/start-here.md")]
    [InlineData("docs/algorithms/single-decree-paxos.md")]
    [Trait("Tier", "CI")]
    public Task The_short_commands_of_a_first_page_do_what_it_shows(string name) => Follow(name, typesLong: false);

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "Weekly")]
    public Task All_commands_do_what_it_shows(string name) => Follow(name, typesLong: true);

    private async Task Follow(string name, bool typesLong)
    {
        var page = Page.Read(Root, name);
        var typed = page.Commands.Where(command => command.WhyLeft(typesLong) is null).ToList();
        var problems = new List<string>(page.Faults);
        if (typed.Count > 0)
        {
            await using var desk = new Desk(Root, hasPrograms: name != "README.md");
            foreach (var command in typed)
            {
                if (await Try(desk, command) is { } problem)
                {
                    problems.Add($"{name}:{command.Line.Number}: {command.Text}\n{problem}");
                }
            }
        }

        count.Add(page.Commands.Select(command => command.WhyLeft(typesLong)));
        Assert.True(problems.Count == 0, string.Join("\n\n", problems));
    }

    /// <returns>What is not as the page shows it, or null.</returns>
    private async Task<string?> Try(Desk desk, PageCommand command)
    {
        var watch = System.Diagnostics.Stopwatch.StartNew();
        var (exit, printed) = await Type(desk, command);
        var problem = Compare(command, exit, printed);
        while (problem is not null && command.Place == Place.Prompt && CanBeRepeated(command.Text) && watch.Elapsed < SettleLimit)
        {
            (exit, printed) = await Type(desk, command); // a cluster takes a moment, and a reader looks again
            problem = Compare(command, exit, printed);
        }

        output.WriteLine($"{watch.Elapsed.TotalSeconds,7:F1} s  {command.Text}");
        return problem;
    }

    private static async Task<(int Exit, string Output)> Type(Desk desk, PageCommand command)
    {
        if (command.WantsClone)
        {
            await desk.Clone();
        }

        return command.Place == Place.Prompt ? await desk.TypeAtPrompt(command.Text, Limit)
            : command.KeepsTerminal ? await desk.StartLab(command.Text, command.WantsClone ? LongLimit : StartLimit) // a clone is built first
            : await desk.Type(command.Text, command.IsLong || command.WantsClone ? LongLimit : Limit);
    }

    private static string? Compare(PageCommand command, int exit, string printed)
    {
        var live = command.Place == Place.Prompt || command.KeepsTerminal || command.Text.StartsWith("pbm ", StringComparison.Ordinal)
            || command.Text.Contains(".lab", StringComparison.Ordinal) || command.Text.Contains("--on-cluster", StringComparison.Ordinal);
        var missing = command.Shown.Select(lines => ShownOutput.Missing(lines, printed, live)).FirstOrDefault(line => line is not null);
        if (exit == command.Exit && missing is null)
        {
            return null;
        }

        var problem = new StringBuilder();
        if (exit != command.Exit)
        {
            problem.Append("  expected exit code ").Append(command.Exit).Append(", got ").Append(exit).Append('\n');
        }

        if (missing is not null)
        {
            problem.Append("  expected, from line ").Append(missing.Number).Append(": ").Append(missing.Text).Append('\n');
        }

        return problem.Append("  printed:\n    ").AppendJoin("\n    ", printed.TrimEnd().Split('\n').TakeLast(60)).ToString();
    }

    /// <summary>Whether typing it again does no more than typing it once. A busy server may lose the election to which <c>raft transfer</c> sends it.</summary>
    private static bool CanBeRepeated(string text) =>
        text.Split(' ') is [_, "show" or "status" or "get" or "list" or "log" or "chosen" or "accounts", ..] or ["raft", "transfer", ..];
}
