using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using Microsoft.Playwright;
using static ActorLab.Specs.Playground.AkkaSteps;

namespace ActorLab.Specs.Playground;

/// <summary>
/// Drops the folders of <c>Programs</c> on the published playground, and plays each one's <c>expected.txt</c>. In that file, a line with
/// <c>&gt;</c> is a second to go to, or a command. Any other line is text that the page must have then, or with <c>!</c> must not have.
/// </summary>
public sealed class ProgramSpecs
{
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task A_Main_that_blocks_and_a_host_with_Akkas_modules_run_as_they_are() => Play("blocking-main", "hosted-modules");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task Unstable_hashes_and_a_forgotten_reply_are_not_hidden() => Play("hash-code-shards", "set-order", "forgotten-reply");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task A_project_is_built_and_started_with_its_own_settings() => Play("project-settings");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public Task A_blocked_actor_a_web_application_and_tests_run() => Play("blocked-actor", "web-application", "tests-with-a-kit");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task Each_program_does_what_it_would_do_as_a_process() =>
        Play([.. new DirectoryInfo(ProgramsFolder).GetDirectories().Select(folder => folder.Name).Order()]);

    private static async Task Play(params string[] names)
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka");
        await page.Press("Code");
        var unmet = new List<string>();
        foreach (var name in names)
        {
            await page.Drop(name);
            unmet.AddRange((await UnmetLines(page, name)).Select(line => $"{name}: {line}"));
        }

        Assert.True(unmet.Count == 0, string.Join('\n', unmet));
        Assert.Empty(site.Errors);
    }

    private static async Task<List<string>> UnmetLines(IPage page, string name)
    {
        var frame = await page.AskEngine("""{"do": "open", "saved": {"setup": {"name": "akka"}}}""");
        var reply = "";
        var unmet = new List<string>();
        foreach (var line in await File.ReadAllLinesAsync(Path.Combine(ProgramsFolder, name, Expected)))
        {
            if (line is ['>', ' ', .. var step])
            {
                var request = int.TryParse(step, CultureInfo.InvariantCulture, out var second)
                    ? new JsonObject { ["do"] = "go", ["time"] = second * 1_000_000L }
                    : new JsonObject { ["do"] = "command", ["line"] = step };
                try
                {
                    frame = await page.AskEngine(request.ToJsonString());
                    reply = frame["reply"] is { } answer ? string.Join('\n', TextsIn(answer)) : reply;
                }
                catch (PlaywrightException refusal)
                {
                    reply = refusal.Message;
                }
            }
            else if (line.StartsWith("! ", StringComparison.Ordinal) == $"{reply}\n{TextOf(frame)}".Contains(line.TrimStart('!', ' ')))
            {
                unmet.Add(line);
            }
        }

        return unmet;
    }

    private static string TextOf(JsonNode frame)
    {
        var akka = frame["akka"]!;
        var verdicts = frame["scenarios"]![0]!["verdicts"]!.AsArray();
        string[] lines =
        [
            $"{frame["play"]!["ending"]}", .. TextsIn(akka["explanation"]), .. TextsIn(akka["program"]!["replaced"]),
            .. akka["ownLog"]!.AsArray().Select(line => $"{line!["node"]}: {line["text"]}"),
            .. verdicts.Select(verdict => $"{verdict!["name"]}: {verdict["verdict"]}. {verdict["sentence"]}"),
        ];
        return string.Join('\n', lines);
    }
}
