using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Lessons that run small Akka.NET programs.</summary>
[Trait("Tier", "CI")]
public sealed class ProgramLessonSpecs
{
    private const string ReadersTurn = ".lesson[data-phase=goal]";
    private const string Reached = ".lesson[data-phase=seen] .screen";

    private static readonly string Opening = Path.Combine(PageSpecs.Root, "src", "ActorLab.Site", "Making", "retries-opening.json");

    /// <summary>With <c>ACTORLAB_REWRITE=1</c> it records the first picture anew.</summary>
    [ProgramFact("chromium", "chromium")]
    public async Task A_beginner_loses_an_answer_retries_and_is_charged_twice()
    {
        await using var site = await ServedSite.Start();
        var packs = new TaskCompletionSource();
        site.Packs = packs.Task;
        var page = await site.Open();
        await page.ClickAsync("[data-path=beginner] .go");
        await page.Shows(Actor("server"), "charges 0");
        packs.SetResult();

        await page.Shows(ReadersTurn);
        var shot = await page.EvaluateAsync<string>("JSON.stringify(document.querySelector('run-view').backend.shot)");
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            await File.WriteAllTextAsync(Opening, $"{shot}\n");
        }

        Assert.Equal(shot, (await File.ReadAllTextAsync(Opening)).TrimEnd());
        await Press(page, "Pay");
        await Click(page, "Pay");
        await Click(page, "Paid");
        await GoOn(page, "That took two messages");

        await Press(page, "Pay");
        await Click(page, "Pay", "Deliver it");
        await Click(page, "Paid", "Deliver it");
        await Press(page, "Undo");
        await Click(page, "Paid", "Lose it");
        await GoOn(page, "nothing comes back");

        await Press(page, "Pay");
        await Click(page, "Pay", "Deliver it");
        await Click(page, "Paid", "Deliver it");
        await page.Shows(Reached, "Goal reached");
        await page.Shows(Actor("server"), "charges 2");
        await page.Shows(Actor("user"), "books 1");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_reader_reaches_a_goal_with_an_edit_of_their_own()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/akka-patterns");
        await Press(page, "Show me");
        await GoOn(page, "its sender is not told");

        await page.Shows(ReadersTurn, "Change the code");
        await ReplaceLine(page, "Unhandled(add)", "Receive<Add>(add => Stash.Keep());");
        await page.Shows(".lesson-code .bad", "Keep");
        await ReplaceLine(page, "Stash.Keep()", "Receive<Add>(add => { Stash.Stash(); });");
        await page.Shows(Reached, "Goal reached");
        await page.Shows(Actor("cart"), "books 1");
        await page.Shows(".lesson-code [aria-current]", "{ Stash.Stash(); }");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_outbox_has_withstood_an_attack_only_once_it_was_attacked()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/retries/3");
        await Press(page, "Show me");
        await GoOn(page, "Nothing will ever send that message again");

        await Click(page, "Ship", "Deliver it");
        await page.Shows(Actor("warehouse"), "shipped [1]");
        await Press(page, "Undo");
        await Click(page, "Ship", "Lose it");
        await Press(page, "Crash the shop");
        await Press(page, "Wait 5 seconds");
        await Click(page, "Ship", "Deliver it");
        await page.Shows(Reached, "It cannot be done");
        Assert.Empty(site.Errors);
    }

    private static string Actor(string name) => $".lesson-program .actor:has([data-part={name}])";

    private static async Task Press(IPage page, string button)
    {
        await page.Shows(ReadersTurn);
        await page.Press(button);
    }

    private static async Task Click(IPage page, string message, string? fate = null)
    {
        await page.ClickAsync($"{ReadersTurn} .flight[data-message=held]:has-text('{message}')");
        if (fate is not null)
        {
            await page.Press(fate);
        }
    }

    private static async Task GoOn(IPage page, string explanation)
    {
        await page.Shows(Reached, explanation);
        await page.Press("Next");
    }

    private static async Task ReplaceLine(IPage page, string words, string line)
    {
        await page.ClickAsync($".lesson-code .view-line:has-text('{words}')");
        await page.Keyboard.PressAsync("End");
        await page.Keyboard.PressAsync("Shift+Home");
        await page.Keyboard.InsertTextAsync(line);
        await page.Press("Run");
    }
}
