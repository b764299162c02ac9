using System.Xml.Linq;
using Microsoft.Playwright;

namespace ActorLab.Tests.Diagram;

/// <summary>The diagram and the figures as parts of another page.</summary>
[Trait("Tier", "CI")]
public sealed class ComponentTests(Browser browser) : IClassFixture<Browser>
{
    [BrowserFact]
    public async Task A_second_diagram_has_its_own_keys_and_leaves_Escape_to_its_dialog()
    {
        var page = await browser.Open(Samples.Paxos, "#event=4");
        await page.EvaluateAsync(
            """
            () => {
              const dialog = document.body.appendChild(document.createElement("dialog"));
              Object.assign(dialog.style, { width: "90vw", height: "90vh" });
              window.second = dialog.appendChild(new diagram.constructor(JSON.parse(document.getElementById("data").textContent)));
              dialog.showModal();
              second.focus();
            }
            """);
        await Press(page, "Home", "?", "Escape", "f", "Escape", "n");
        var chosen = await page.EvaluateAsync<int[]>("[diagram.chosen, second.chosen]");
        Assert.Equal([3, 1], chosen);
        Assert.Equal(1, await page.Locator("dialog[open]").CountAsync());
        await Press(page, "Escape");
        Assert.Equal(0, await page.Locator("dialog[open]").CountAsync());
        Assert.Empty(browser.Errors);
    }

    [BrowserFact]
    public async Task Keys_work_after_a_link_has_replaced_the_panel()
    {
        var page = await browser.Open(Samples.Paxos);
        await page.Locator(".chosen-event .link").First.ClickAsync();
        await Press(page, "Home");
        Assert.Equal(0, await page.EvaluateAsync<int>("diagram.chosen"));
    }

    [BrowserFact]
    public async Task The_image_is_opaque()
    {
        var page = await browser.Open(Samples.Paxos);
        var image = XElement.Parse(await page.EvaluateAsync<string>("new XMLSerializer().serializeToString(diagram.toSvg())"));
        var paper = image.Descendants().First(shape => shape.Name.LocalName == "rect");
        Assert.InRange((double)image.Attribute("width")! - (double)paper.Attribute("width")!, 0, 1);
        Assert.InRange((double)image.Attribute("height")! - (double)paper.Attribute("height")!, 0, 1);
        Assert.StartsWith("#", (string?)paper.Attribute("fill"), StringComparison.Ordinal);
        Assert.Null(paper.Attribute("fill-opacity") ?? paper.Attribute("opacity"));
    }

    [BrowserFact]
    public async Task In_a_crowded_figure_each_label_is_legible_or_becomes_a_tooltip()
    {
        var page = await browser.Open(Samples.Paxos);
        await page.EvaluateAsync(
            """
            () => {
              const tabs = document.createElement("figure-tabs");
              tabs.style.width = "350px";
              document.body.replaceChildren(tabs);
              const spots = Array.from({ length: 40 }, (_, at) => ({ id: `${at}`, text: `message${at}`, ink: "blue", lane: "n1", at }));
              tabs.show([{ title: "Crowd", says: "Forty events.", lanes: ["n1"], spots, arrows: [] }]);
            }
            """);
        Assert.Equal(40, await page.Locator(".blue > :is(text, title)").CountAsync());
        Assert.True(await page.EvaluateAsync<double>("13 * document.querySelector('.blue text').getScreenCTM().a") >= 12);
        Assert.False(await page.EvaluateAsync<bool>(
            """
            [...document.querySelectorAll("text")].map(text => text.getBoundingClientRect()).some((box, i, boxes) => boxes.slice(0, i)
              .some(other => box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom))
            """));
    }

    private static async Task Press(IPage page, params string[] keys)
    {
        foreach (var key in keys)
        {
            await page.Keyboard.PressAsync(key);
        }
    }
}
