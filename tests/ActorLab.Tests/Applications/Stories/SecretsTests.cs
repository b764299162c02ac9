using ActorLab.Applications;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

public sealed class SecretsTests
{
    private static readonly Secrets Given = new(GivenSecrets.Of(Request));

    private static AppRequest Request => new(["shop"])
    {
        Environment = new Dictionary<string, string>
        {
            ["STRIPE_KEY"] = "sk<live>&1",
            ["SALT"] = "a1b2c3d4e5f6a7b8c9d0e1f2a3",
            ["REGION"] = "north-pole",
            ["TOKEN_LIFETIME"] = "00:05:00",
            ["DB_PASS"] = "postgres123",
            ["Jwt__Key"] = "-----BEGIN KEY-----\nMIIEvQ/IBADAN+Bgkq\nhkiG9w0\n-----END KEY-----",
            ["ConnectionStrings__Shop"] = "Host=db;Username=shop;Password=tr0ub4 dor",
            ["HOOK"] = "https://hooks.example/T0/Zx81Kq72Lm63Np54Or45Ps36",
        },
        Arguments = ["--password", "open sesame", "--api-key=letmein", "--verbose"],
    };

    [Theory]
    [InlineData("sent sk<live>&1 to north-pole", "sent *** to north-pole")]
    [InlineData("salt a1b2c3d4e5f6a7b8c9d0e1f2a3", "salt ***")]
    [InlineData("said open sesame, letmein, --verbose", "said ***, ***, --verbose")]
    [InlineData("opens Host=db;Database=shop;Password=x1 now", "opens *** now")]
    [InlineData("opens amqp://guest:x1@rabbit/", "opens amqp://guest:***@rabbit/")]
    [InlineData("GET /a?access_token=x1&page=2", "GET /a?access_token=***&page=2")]
    [InlineData("""{"password": "x1"}""", """{"password": "***"}""")]
    [InlineData("Authorization: Bearer abcdefgh12", "Authorization: Bearer ***")]
    [InlineData("cut a1b2c3d4e5f6a7b... and \"a1b2\"··· and ···d0e1f2a3", "cut ***... and \"***\"··· and ···***")]
    [InlineData("wrapped a1b2c3d4e5f6\na7b8c9d0e1f2a3", "wrapped ***\n***")]
    [InlineData("as sk%3Clive%3E%261, sk\\u003Clive\\u003E\\u00261, sk&lt;live&gt;&amp;1", "as ***, ***, ***")]
    [InlineData("as c2s8bGl2ZT4mMQ==, bWU6c2s8bGl2ZT4mMQ, 736b3c6c6976653e2631", "as ***, bWU6***, ***")]
    [InlineData("line hkiG9w0 and MIIEvQ/IBADAN+Bgkq\\nhkiG9w0", "line *** and ***")]
    [InlineData("says tr0ub4 dor, Zx81Kq72Lm63Np54Or45Ps36", "says ***, ***")]
    [InlineData("postgres123 needs --store postgres for 00:05:00", "*** needs --store postgres for 00:05:00")]
    [InlineData("set password = 'x y', name = 'z'", "set password = '***', name = 'z'")]
    [InlineData("alter role app password 'it''s'", "alter role app password '***'")]
    [InlineData("Password='x;1' Password: x1 X-Api-Key: x1 DB_PASS=x1", "Password='***' Password: *** X-Api-Key: *** DB_PASS=***")]
    [InlineData("""["Password"] = "x\"1", Add("X-Api-Key", "x1")""", """["Password"] = "***", Add("X-Api-Key", "***")""")]
    [InlineData("""{\"clientSecret\":\"x1\"} pwd: "cut sh...""", """{\"clientSecret\":\"***\"} pwd: "***""")]
    [InlineData("Login { User = ann, PasswordHash = x 1 }", "Login { User = ann, PasswordHash = *** }")]
    [InlineData("db.password    = x1\nmax-tokens = 100000", "db.password    = ***\nmax-tokens = 100000")]
    [InlineData("<Password>x1</Password> --arg=--token --arg=x1", "<Password>***</Password> --arg=--token --arg=***")]
    [InlineData("redis:6379,password=x1,ssl=true", "redis:6379,password=***,ssl=true")]
    [InlineData("redis://:x1@r amqp://me:cut...", "redis://:***@r amqp://me:***...")]
    [InlineData("Authorization: Basic bWU6eDEyMw== ghp_abcdefghij1234 eyJhbGciOiJI...", "Authorization: Basic *** *** ***...")]
    [InlineData("var token = source.Token; Lease { Token = 7 }", "var token = source.Token; Lease { Token = 7 }")]
    [InlineData("TokenExpiredException: Too late, passed: 3", "TokenExpiredException: Too late, passed: 3")]
    [InlineData("asks Region tokens: Issue { Bypass = yes }", "asks Region tokens: Issue { Bypass = yes }")]
    [InlineData("akka.tcp://shop@10.0.1.1:2551 Add { Key = 7 }", "akka.tcp://shop@10.0.1.1:2551 Add { Key = 7 }")]
    public void Only_secrets_are_masked(string text, string masked) => Assert.Equal(masked, Given.Mask(text));

    [Theory]
    [InlineData("""var apiKey = c["Missing"] ?? "x1"; Log("kept");""", """var apiKey = c["Missing"] ?? "***"; Log("kept");""")]
    [InlineData("password = isTest\n? @\"x;\n1\" : \"\"\"x2\"\"\"", "password = isTest\n? @\"***\n\" : \"\"\"***\"\"\"")]
    [InlineData("""Ask(new Add(1, "x1")); Ask(new Read("kept"));""", """Ask(new Add(1, "***")); Ask(new Read("kept"));""")]
    [InlineData("""mail.SignIn($"{c["A"] ?? "x1"}");""", """mail.SignIn($"***");""")]
    [InlineData("""Run("insert into u(password) values ('x1')", "x2");""", """Run("insert into u(password) values ('***')", "***");""")]
    [InlineData("""command.Parameters.AddWithValue("x1");""", """command.Parameters.AddWithValue("***");""")]
    [InlineData("""Get("kept", stop.Token /* no secret */);""", """Get("kept", stop.Token /* no secret */);""")]
    public void A_statement_that_handles_a_secret_loses_its_strings(string source, string masked)
    {
        string[] story = ["gets Add { Item = 1, AccessKey = \"***\" }", "calls Mail.SignIn(***)", "update u set password = '***'"];
        Assert.Equal(masked, new SourceSecrets(story).Mask(source));
    }

    [Fact]
    public void JSON_is_masked_by_its_texts_and_its_names_but_keeps_the_labs_own_fields() => Assert.Equal(
        """{"reason":"got ***","value":{"apiKey":"***"},"folder":"/letmein"}""",
        Given.MaskJson("""{"reason":"got sk\u003Clive>&1","value":{"apiKey":"x"},"folder":"/letmein"}"""));

    [Theory]
    [InlineData("ann:BlueKettleRiver", "BlueKettleRiver")]
    [InlineData("Logging:DefaultLogLevel", null)]
    [InlineData("cache:orders", null)]
    public void A_password_of_letters_is_known_after_a_user(string value, string? secret) =>
        Assert.Equal(secret, SecretParts.Of("UPSTREAM", value).SingleOrDefault());

    [Fact]
    public void A_short_secret_is_masked_where_it_stands_alone() =>
        Assert.Equal("got ***, not 148213, from guest", new Secrets(["4821", "guest"]).Mask("got 4821, not 148213, from guest"));

    [Fact]
    public void A_setting_among_the_arguments_is_no_secret() =>
        Assert.Empty(GivenSecrets.Of(new AppRequest(["shop"]) { Arguments = ["hocon", "akka.cluster.min-nr-of-members=4"] }));

    [Fact]
    public void The_name_of_a_test_loses_given_values_and_keeps_its_literals() =>
        Assert.Equal("""Pay(k: "***", password: "x1")""", Given.MaskGiven("""Pay(k: "letmein", password: "x1")"""));

    [Fact]
    public void A_saved_run_has_no_secret_and_gets_them_back_only_where_it_was_saved()
    {
        var cache = Directory.CreateTempSubdirectory("actorlab-cache-");
        try
        {
            var (saved, name) = (GivenSecrets.Without(Request), new WithheldSecrets(cache.FullName).Keep(Request));
            Assert.Equal(["--password", "***", "--api-key=***", "--verbose"], saved.Arguments);
            Assert.Equal(
                "*** *** north-pole 00:05:00 *** *** Host=db;Username=shop;Password=*** https://hooks.example/T0/***",
                string.Join(' ', saved.Environment.Values));
            Assert.Equal(Request.Words(), new WithheldSecrets(cache.FullName).Restore(saved, name, Assert.Fail).Words());

            var warnings = new List<string>();
            Assert.Equal(saved.Words(), new WithheldSecrets($"{cache}/other").Restore(saved, name, warnings.Add).Words());
            Assert.Contains("STRIPE_KEY", Assert.Single(warnings), StringComparison.Ordinal);
        }
        finally
        {
            cache.Delete(recursive: true);
        }
    }

    [Fact]
    public void A_script_stays_as_its_hash_allows_it()
    {
        const string script = "<script>run('a', () => 1 && 2)</script>";
        Assert.Contains(script, new ReportPage("run", new ReportPart(script)) { Secrets = Given }.ToHtml(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_page_masks_its_texts_and_keeps_them_text()
    {
        var page = new ReportPage("sk<live>&1", ReportPart.Log("log", ["<b>sk<live>&1</b>"])) { Command = "--env K=sk<live>&1" };
        Assert.Contains("sk&lt;live", (page with { Secrets = null }).ToHtml(), StringComparison.Ordinal);
        var masked = (page with { Secrets = Given }).ToHtml();
        Assert.DoesNotContain("live&gt;", masked, StringComparison.Ordinal);
        Assert.Contains("&lt;b&gt;***&lt;/b&gt;", masked, StringComparison.Ordinal);
    }
}
