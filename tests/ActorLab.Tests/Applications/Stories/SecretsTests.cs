using ActorLab.Applications;
using ActorLab.Lab;

namespace ActorLab.Tests.Applications;

public sealed class SecretsTests
{
    private static readonly Secrets Given = new(new AppRequest(["shop"])
    {
        Environment = new Dictionary<string, string>
        {
            ["STRIPE_KEY"] = "sk<live>&1",
            ["SALT"] = "a1b2c3d4e5f6a7b8c9d0e1f2a3",
            ["REGION"] = "north-pole",
        },
        Arguments = ["--password", "open sesame", "--api-key=letmein", "--verbose"],
    });

    [Theory]
    [InlineData("sent sk<live>&1 to north-pole", "sent *** to north-pole")]
    [InlineData("salt a1b2c3d4e5f6a7b8c9d0e1f2a3", "salt ***")]
    [InlineData("said open sesame, letmein, --verbose", "said ***, ***, --verbose")]
    [InlineData("opens Host=db;Database=shop;Password=x1 now", "opens *** now")]
    [InlineData("opens amqp://guest:x1@rabbit/", "opens amqp://guest:***@rabbit/")]
    [InlineData("GET /a?access_token=x1&page=2", "GET /a?access_token=***&page=2")]
    [InlineData("""{"password": "x1"}""", """{"password": "***"}""")]
    [InlineData("Authorization: Bearer abcdefgh12", "Authorization: Bearer ***")]
    [InlineData("akka.tcp://shop@10.0.1.1:2551 Add { Key = 7 }", "akka.tcp://shop@10.0.1.1:2551 Add { Key = 7 }")]
    public void Only_secrets_are_masked(string text, string masked) => Assert.Equal(masked, Given.Mask(text));

    [Fact]
    public void A_script_stays_as_its_hash_allows_it()
    {
        const string script = "<script>run('a', () => 1 && 2)</script>";
        Assert.Contains(script, new ReportPage("run", new ReportPart(script)) { Mask = Given.Mask }.ToHtml(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_page_masks_its_texts_and_keeps_them_text()
    {
        var page = new ReportPage("sk<live>&1", ReportPart.Log("log", ["<b>sk<live>&1</b>"])) { Command = "--env K=sk<live>&1" };
        Assert.Contains("sk&lt;live", page.ToHtml(), StringComparison.Ordinal);
        var masked = (page with { Title = "run", Mask = Given.Mask }).ToHtml();
        Assert.DoesNotContain("live&gt;", masked, StringComparison.Ordinal);
        Assert.Contains("&lt;b&gt;***&lt;/b&gt;", masked, StringComparison.Ordinal);
    }
}
