using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>The editor's tabs, and the help that it gives while the reader types.</summary>
public sealed class EditorSpecs
{
    private const string OpenTab = ".file-tabs [aria-selected=true]";

    private const string Program = """
        {"saved": {"setup": {"name": "akka"}}, "folder": {"kind": "program", "name": "dropped"}, "edits": {
          "Program.cs": "using Akka.Actor;\nvar system = ActorSystem.Create(\"a\");\n// here\nclass Greeter : ReceiveActor;\n",
          "conf/app.hocon": "akka.loglevel = INFO"}}
        """;

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_program_gets_errors_warnings_completion_and_hover_without_Run()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo(Program));
        await page.Shows(OpenTab, "Program.cs");
        await page.FocusAsync(PlaygroundSteps.SourceText);
        await page.Keyboard.PressAsync("Control+Space");
        await page.Shows(".suggest-widget", "No suggestions");
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("/engine/", StringComparison.Ordinal));

        await page.Replace("// here", "_ = new Greeter(); Missing();");
        await page.Shows(".results .bad", "The name 'Missing' does not exist");
        await page.Shows(".results .warn", "AK1000");

        await page.Replace("Missing();", "system");
        await page.Keyboard.TypeAsync(".WhenTerm");
        await page.Shows(".suggest-widget", "WhenTerminated");
        await page.Keyboard.PressAsync("Tab");
        await page.Shows(".editor .view-lines", "system.WhenTerminated");
        await page.Keyboard.PressAsync("Control+k");
        await page.Keyboard.PressAsync("Control+i");
        await page.Shows(".monaco-hover", "Returns a task");
        await page.Keyboard.PressAsync("Escape"); // It closes the hover, and must not also leave the editor.
        await page.Keyboard.TypeAsync(".Wait");
        await page.Shows(".editor .view-lines", "system.WhenTerminated.Wait");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task An_algorithm_gets_errors_and_completion_without_Run()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#code/raft");
        await page.Press("Add a file…");
        await page.FillAsync("dialog input", "Extra");
        await page.Press("Add");
        await page.Replace("Core;", "Core; using Missing;");
        await page.Shows(".results .bad", "'Missing' could not be found");
        await page.Shows(OpenTab, "Extra.cs ✗ 1");

        await page.Keyboard.PressAsync("Control+End");
        await page.Keyboard.InsertTextAsync("class Extra : "); // Typed, each of these words would ask for completions of its own.
        await page.Keyboard.TypeAsync("RaftSer");
        await page.Shows(".suggest-widget", "RaftServer");

        await page.Keyboard.PressAsync("Shift+Home");
        await page.Keyboard.TypeAsync("// typed over a selection");
        await page.Shows(".editor .view-lines", "// typed over a selection");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Files_are_renamed_and_removed_with_the_keyboard_and_stay_so()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo(Program));
        await page.PressAsync(OpenTab, "ArrowRight");
        await page.Shows(".editor .view-lines", "akka.loglevel");
        await page.PressAsync(OpenTab, "F2");
        await page.FillAsync("dialog input", "../app.hocon");
        await page.Press("Rename");
        await page.Shows("dialog .bad", "a name of its own");
        await page.FillAsync("dialog input", "akka.conf");
        await page.Press("Rename");
        await page.Shows(OpenTab, "akka.conf");

        await page.ReloadAsync();
        await page.Press("Files…");
        await page.IsAccessible();
        await page.ClickAsync("[aria-label='Remove akka.conf']");
        await page.Press("Remove it");
        await Assertions.Expect(page.Locator(".file-tabs [role=tab]")).ToHaveCountAsync(1);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_link_whose_file_lies_outside_its_folder_gets_a_sentence()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo(Program.Replace("conf/app.hocon", "../app.hocon")));
        await page.Shows("page-notice", "a name of its own");
    }
}
