using System.Text.RegularExpressions;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

// Why a request has failed, and what an actor's life was. The tab and the simulated machine must say the same.
public sealed partial class MessageSpecs
{
    private static readonly string[] ReasonsProgram =
        File.ReadAllLines(Path.Combine(AkkaSteps.ProgramsFolder, "reasons", "Program.cs.txt"));

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task The_tab_names_exceptions_with_their_lines_and_tells_the_life_of_an_actor()
    {
        await using var site = await ServedSite.Start();
        var page = await OpenProgram(site, "reasons");
        await page.Press("Code");
        await page.GoToSecond(20);
        await RequireReasons(line => Reply(page, line), linesBefore: 0);

        await page.Press("Search");
        await page.Press("Requests");
        await page.ClickAsync("dialog .record-line:has-text('“StartAndForget')");
        await page.ClickAsync(".trail summary");
        await page.Shows(".trail pre", "Clerk.Save");
        await page.Press("Stop following");
        await page.GoToSecond(20);
        await page.ClickAsync("program-stage [data-actor]:has-text('clerk') >> nth=0");
        await page.ClickAsync(".open-actor button:has-text('total =')");
        await page.Shows("dialog", "sets total to 5 on n1, for “Count 3”");
        await page.EvaluateAsync("document.querySelector('dialog[open]').close()");
        await page.IsLegible();
        await page.IsAccessible();
        Assert.Empty(site.Errors);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_played_project_names_the_same_reasons_as_the_tab()
    {
        var version = typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3);
        string[] lines = [$"#:package Akka.Streams@{version}", .. ReasonsProgram];
        await using var lab = await PlayedLab.StartWith("Program.cs", string.Join('\n', lines));
        await lab.NextLine();
        await lab.Pbm("time wait 20s");
        await RequireReasons(line => lab.Pbm(line), linesBefore: 1);
    }

    private static async Task RequireReasons(Func<string, Task<string>> type, int linesBefore)
    {
        const string gone = "Sender and Context are gone[^(]*";
        (string Request, string Reason)[] reasons =
        [
            ("Divide clerk", $@"(?s)throws at “Divide 0”: DivideByZeroException[^(]*{LineOf("divides")}.* at Clerk"),
            ("AnswerLater", $"throws at “AnswerLater”: NotSupportedException: {gone}{LineOf("after the await")}"),
            ("AnswerInCallback", $"No answer.*outside the handler of clerk on n1: .*{gone}{LineOf("in the callback")}"),
            ("StartAndForget", $"(?s)No answer.*IOException: the disk is full {LineOf("in the task")}.* at Clerk.Save"),
            ("Refuse", "That is a failure: IOException: closed today"),
            ("SwitchOff", "No answer.*has no handler for “SwitchOff” .*in its behaviour Dark"),
            ("Count agency", "No answer.*the child of agency was stopped for its back-off"),
            ("Print", $"No answer.*A stream on n1 fails with IndexOutOfRangeException[^(]*{LineOf("in the stream")}"),
            ("AskYourself", "No answer.*That is a deadlock: clerk has asked “Count 1”"),
        ];
        foreach (var (request, reason) in reasons)
        {
            var listed = await type($"message list \"{request}\" --show requests");
            var number = Regex.Match(listed, @"\s(\d+)\s+n1's code asks").Groups[1].Value;
            var followed = await type($"message follow {number}");
            Assert.True(Regex.IsMatch(followed, reason), $"{reason} is not in:\n{followed}");
        }

        var life = await type("message list Clerk --show lives --lines 100");
        Assert.True(
            Regex.IsMatch(life, "(?s)Clerk starts on n1.*sets total to 2 .*sets total to 5 .*throws DivideByZero.*Clerk restarts on n1, "
                + @"because the guardian's OneForOneStrategy \(akka.actor.guardian-supervisor-strategy\) has decided on Restart"
                + ".*sets total to 0 on n1, as it restarts.*sets total to 4 "
                + ".*temp stops on n1, because the OneForOneStrategy of its supervisor agency has decided on Stop"),
            life);

        string LineOf(string mark)
        {
            var place = Array.FindIndex(ReasonsProgram, line => line.EndsWith($"// {mark}", StringComparison.Ordinal));
            return $@"\(Program.cs:{linesBefore + place + 1}\)";
        }
    }
}
