using System.Text;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>A teacher's own lesson in the playground.</summary>
[Trait("Tier", "CI")]
public sealed class OwnLessonSpecs
{
    private static readonly string Lesson = File.ReadAllText(Path.Combine(PageSpecs.Root, "docs/examples/majority.lesson"));

    [ProgramFact("chromium", "chromium")]
    public async Task A_file_opens_as_a_link_that_a_clicker_takes_to_its_end_on_a_projector()
    {
        await using var site = await ServedSite.Start();
        var teacher = await site.Open();
        await Drop(teacher, "majority.txt", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Lesson)]);
        await teacher.IsAtStep(1);
        await teacher.Visit("#");
        await teacher.Shows(".gallery");
        await teacher.Press("Your work");
        await teacher.Press("Open");
        await teacher.IsAtStep(1);

        var page = await site.Open(new Uri(teacher.Url).Fragment);
        await page.IsAtStep(1);
        await page.Press("Projector");
        await page.Locator("body > header").WaitForAsync(new() { State = WaitForSelectorState.Hidden });
        await page.Keyboard.PressAsync("PageDown");
        await page.Shows("[data-phase=seen] .screen", "The other two are a majority");
        await page.Keyboard.PressAsync("PageDown");
        await page.IsAtStep(2);
        await page.Keyboard.PressAsync("PageUp");
        await page.IsAtStep(1);
        await page.TourUntil();
        await page.EvaluateAsync("document.exitFullscreen()");
        await page.Shows("body > header");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_mistake_is_named_by_its_line()
    {
        (string Text, string Mistake, string Sentence)[] mistakes =
        [
            ("run: raft", "run: rafft", "line 4: Unknown scenario \"rafft\". Did you mean raft?"),
            ("see: {first}", "sea: {first}", "line 12: Unknown key \"sea\""),
            ("title: How", $"# {new string('x', 70_000)}\ntitle: How", "at most 64 KiB"),
            ("do: node kill {second}", "do: node kil {second}", "line 24: Unknown"),
        ];
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var (text, mistake, sentence) in mistakes)
        {
            await Drop(page, "mine.lesson", Encoding.UTF8.GetBytes(Lesson.Replace(text, mistake, StringComparison.Ordinal)));
            await page.Shows("page-notice, .lesson > [role=alert]", sentence);
        }

        Assert.Empty(site.Errors);
    }

    private static async Task Drop(IPage page, string name, byte[] content)
    {
        await page.Shows("main a");
        await page.EvaluateAsync(
            """
            ([name, content]) => {
              const dataTransfer = new DataTransfer();
              dataTransfer.items.add(new File([Uint8Array.from(atob(content), letter => letter.charCodeAt(0))], name));
              document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
            }
            """,
            new[] { name, Convert.ToBase64String(content) });
    }
}
