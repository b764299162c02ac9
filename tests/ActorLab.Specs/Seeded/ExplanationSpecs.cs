using System.Text.Json.Nodes;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>Claim: a failure opens with at most 12 lines, which have its fault, and lead to the line of the mistake.</summary>
[Trait("Tier", "CI")]
public sealed class ExplanationSpecs : IDisposable
{
    private static readonly string[] Parcels = File.ReadAllLines(Apps.Source("StoryApp/Parcels.cs"));

    private readonly Workplace _here = new();

    [Fact]
    public async Task A_repeated_effect_leads_back_to_the_timer_and_to_what_held_the_first_message_up()
    {
        var why = await Explain("ShipsTwice", """{"do": "journal", "node": "n1", "delay": "00:00:01.5"}""");

        Assert.Matches(
            $@"why +For post (\d+), Depot stored Shipped {{ Parcel = \1 }} twice {LineOf("stores")}; without the fault, once", why);
        Assert.Matches(
            $@"(?s)journal of n1 is slow.*tells Depot: Ship (\d+) {LineOf("asks")}[^\n]*a write of Depot: .*has asked the journal"
                + $@".*gets Overdue \1 {LineOf("asks again")} from its timer {LineOf("sets its timer")}, and tells Depot: Ship \1",
            why);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_missing_effect_leads_to_the_step_at_which_the_work_has_ended()
    {
        var why = await Explain("ShipsNever", """{"do": "plugin", "node": "n1", "trouble": "rejectedWrites"}""");

        Assert.Matches($@"why +For post \d+, Depot never stored Shipped {LineOf("stores")}; without the fault, once", why);
        Assert.Matches(
            $"(?s)rejects writes.*tells Depot: Ship [^\n]*{LineOf("asks")}.*write was rejected.*without the fault, Depot tells", why);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_lost_field_leads_to_the_line_that_set_it_and_to_the_restart()
    {
        var why = await Explain("ForgetsParcels", """{"do": "crash", "node": "n1"}""");

        Assert.Matches($@"why +PostOffice office had posted = \[1.*{LineOf("remembers")}, but started again on n1 with \[\]", why);
        Assert.Matches("(?s)sets posted to.*n1 is killed.*PostOffice office on n1 starts.*gets ListParcels", why);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_failure_for_which_no_shorter_run_is_found_is_still_compared_with_the_run_without_faults()
    {
        var why = await Explain("ShipsNever", """{"do": "plugin", "node": "n1", "trouble": "rejectedWrites"}""", shrinkTime: "1ms");

        Assert.Matches(@"why +For post \d+, Depot never stored Shipped .*; without the fault, once", why);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Of_several_calls_that_went_wrong_the_one_that_the_check_names_is_explained()
    {
        var why = await Explain("EveryParcelShips", """{"do": "plugin", "node": "n1", "trouble": "rejectedWrites"}""");

        Assert.Matches(@"After post (\d+), the answer stays false.\n +why +For post \1, Depot never stored Shipped[^\n]*\n(?! +why)", why);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_actor_that_a_failed_write_has_stopped_for_good_is_named()
    {
        var why = await Explain("AlwaysComplains", """{"do": "journal", "node": "n1", "fails": true}""");

        Assert.Matches("(?s)Depot on n1 hears that the write has failed.*Depot has ended on n1, and nothing starts it again", why);
    }

    public void Dispose() => _here.Dispose();

    private static string LineOf(string mark) =>
        $@"\(Parcels.cs:{1 + Array.FindIndex(Parcels, line => line.EndsWith($"// {mark}", StringComparison.Ordinal))}\)";

    /// <returns>The opening. The terminal, the report and the file for <c>lab play</c> must all have it.</returns>
    private async Task<string> Explain(string description, string fault, string shrinkTime = "0")
    {
        _here.Write("plan.json", $$"""{"schedule": [{"at": "00:00:01", "action": {{fault}} }]}""");
        var output = await _here.Lab(
            1, "simulate", "--app", $"{Apps.Stories}#{description}", "--plan=plan.json", "--time=3s", "--rate=2",
            $"--shrink-time={shrinkTime}", "--threads=1");

        var file = Directory.GetFiles(_here.Folder, "run.json", SearchOption.AllDirectories).Single();
        var lines = JsonNode.Parse(await File.ReadAllTextAsync(file))!["why"]!.AsArray().GetValues<string>().ToList();
        Assert.InRange(lines.Count, 3, 12);
        var why = string.Join('\n', lines);
        Assert.Contains(why, output.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        var report = await File.ReadAllTextAsync(Path.Combine(Path.GetDirectoryName(file)!, "report.html"));
        Assert.Contains(lines[1]["      why  ".Length..], System.Net.WebUtility.HtmlDecode(report), StringComparison.Ordinal);
        return why;
    }
}
