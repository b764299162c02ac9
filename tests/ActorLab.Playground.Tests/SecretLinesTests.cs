using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class SecretLinesTests
{
    [Theory]
    [InlineData("appsettings.json", """ "ApiKey": "s3cr3tvalue", """, """ "ApiKey": "***", """)]
    [InlineData("appsettings.json", """ "Jwt": { "Key": "abcdefgh" } """, """ "Jwt": { "Key": "***" } """)]
    [InlineData("appsettings.json", """ "AdminPassword": 77123456, """, """ "AdminPassword": "***", """)]
    [InlineData("launchSettings.json", """{"commandLineArgs":"--password hunter22"}""", """{"commandLineArgs":"--password ***"}""")]
    [InlineData("App.config", """<add key="Password" value="hunter22" />""", """<add key="Password" value="***" />""")]
    [InlineData("Program.cs", """var db = "Host=db;Password=hunter22;";""", """var db = "***";""")]
    [InlineData("Program.cs", "// password: hunter22", "// password: ***")]
    public void A_secret_is_found_with_its_line(string file, string line, string masked)
    {
        var found = Assert.Single(SecretLines.In(new() { [file] = $"\n{line}\n" })["lines"]!.AsArray())!;
        Assert.Equal((file, 2, masked), ($"{found["file"]}", (int)found["line"]!, $"{found["masked"]}"));
    }

    [Theory]
    [InlineData("\"Password\":\n  \"hunter22\"", 1)]
    [InlineData("\"Passwords\": [\n  \"hunter22\",\n  \"hunter23\"\n]", 2)]
    public void A_secret_is_found_on_a_later_line_than_its_name(string text, int count)
    {
        var found = SecretLines.In(new() { ["appsettings.json"] = text })["lines"]!.AsArray();

        Assert.Equal(count, found.Count);
        Assert.All(found, line => Assert.StartsWith("  \"***\"", $"{line!["masked"]}", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("appsettings.json", """ "Port": 8081, "Hosts": ["north", "south"] """)]
    [InlineData("Program.cs", "Run(token: source.Token);")]
    [InlineData("Program.cs", """akka.WithSqlPersistence("Data Source=bank.db", provider);""")]
    [InlineData("App.config", """<add key="Port" value="8081" />""")]
    public void Code_and_plain_settings_are_left_alone(string file, string line) =>
        Assert.Empty(SecretLines.In(new() { [file] = line })["lines"]!.AsArray());
}
