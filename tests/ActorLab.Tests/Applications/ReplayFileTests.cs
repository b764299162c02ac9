using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

public sealed class ReplayFileTests : IDisposable
{
    private static readonly AppRequest App = new(["shop.cs"]) { Environment = new Dictionary<string, string> { ["MODE"] = "a\u001b[2K" } };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    private ReplayConsent Consent => new(_folder.FullName);

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_script_is_shown_the_program_and_its_variables_and_is_not_asked()
    {
        var said = Replay("run.json", App, typed: null);
        Assert.Matches("builds and runs code.*--app shop.cs --env .?MODE=a", said);
        Assert.DoesNotContain('\u001b', said);
    }

    [Fact]
    public void A_terminal_is_asked_unless_its_own_lab_wrote_that_very_file()
    {
        Assert.Throws<BadInput>(() => Replay("run.json", App, typed: ""));
        Assert.Contains("[y/N]", Replay("run.json", App, typed: "y"), StringComparison.Ordinal);

        Consent.Remember("run.json", App);
        Assert.DoesNotContain("[y/N]", Replay("run.json", App, typed: ""), StringComparison.Ordinal);
        Assert.Throws<BadInput>(() => Replay("other.json", App, typed: ""));
        Assert.Throws<BadInput>(() => Replay("run.json", App with { Arguments = ["more"] }, typed: ""));
    }

    [Theory]
    [InlineData("\"seededRun\": 1", true, false)]
    [InlineData($"\"kind\": \"{SimulationFile.KindOfRun}\"", false, true)]
    [InlineData("\"inner\": { \"seededRun\": 1 }", false, false)]
    public void A_run_is_known_wherever_its_key_stands(string field, bool isOfApplication, bool isOfRoles)
    {
        var path = Path.Combine(_folder.FullName, "run.json");
        File.WriteAllText(path, $$"""{ "a": ["{{new string('x', 100_000)}}"], {{field}} }""", System.Text.Encoding.Unicode);
        Assert.Equal((isOfApplication, isOfRoles), (StormFile.IsOne(path), SimulationFile.IsOne(path)));
    }

    [Fact]
    public void A_run_cannot_name_programs_that_the_user_is_not_shown()
    {
        var kept = Path.Combine(Architecture.Repository.Root, "docs", "examples", "mistakes", "StaleCache", "run.json");
        var path = Path.Combine(_folder.FullName, "run.json");
        var run = System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText(kept))!;
        File.WriteAllText(path, run.ToJsonString());
        Assert.NotEmpty(StormFile.Load(path).App.Apps);

        run["app"]!["draft"] = new System.Text.Json.Nodes.JsonArray();
        File.WriteAllText(path, run.ToJsonString());
        Assert.Throws<BadInput>(() => StormFile.Load(path));
    }

    [Fact]
    public void A_run_grants_itself_nothing_real()
    {
        var kept = Path.Combine(Architecture.Repository.Root, "docs", "examples", "mistakes", "StaleCache", "run.json");
        var path = Path.Combine(_folder.FullName, "run.json");
        var run = System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText(kept))!;
        run["app"]!["allowed"] = new System.Text.Json.Nodes.JsonArray(_folder.FullName);
        run["app"]!["keepsJournal"] = true;
        run["app"]!["refusesConnections"] = true;
        File.WriteAllText(path, run.ToJsonString());

        Assert.True(StormFile.Load(path).App is { Allowed: null, KeepsJournal: false });
    }

    private string Replay(string path, AppRequest app, string? typed)
    {
        using var said = new StringWriter();
        var io = new PbmIo(new StringReader($"{typed}"), said, said) { InIsTerminal = typed is not null };
        Consent.Require(path, app, hasAgreed: false, io);
        return said.ToString();
    }
}
