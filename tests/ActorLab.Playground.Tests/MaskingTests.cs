using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;
using ActorLab.Workbench;
using Akka.Configuration;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Playground;

/// <summary>Each place that a secret can come from, in several spellings, against what the masker makes of it.</summary>
public sealed class MaskingTests
{
    /// <summary>In the tables, § stands for the secret.</summary>
    private const string Mark = "§";

    private static readonly string[] Values = ["hunter22", "MadeUp-Word-4711", "swordfishes"];

    public static TheoryData<string, string> Files => new()
    {
        { "app.conf", "db.password = §" },
        { "app.conf", "db.password    =    § # old" },
        { "app.conf", "db.password\t:\t§" },
        { "app.conf", "db.password=§\r\nnext=1" },
        { "app.conf", "db { user = ann, password = § }" },
        { "app.conf", "db {\n  \"api-key\" =\n    \"§\"\n}" },
        { "app.conf", "db.password = \"\"\"§\"\"\"" },
        { "app.conf", "shop.passwords = [§, \"§\"]" },
        { "app.conf", "users = [{ name = ann, pass = § }]" },
        { "app.conf", "secrets { mail = § }" },
        { "app.conf", "word = §\ndb.password = ${word}" },
        { "app.conf", "# password = §\na = 1" },
        { "app.hocon", "journal.connection-string = \"Host=db;Password=§;Port=5432\"" },
        { "app.hocon", "broker = \"amqp://ann:§@rabbit:5672/\"" },
        { "appsettings.json", """{ "Mail": { "ApiKey": "§" } }""" },
        { "appsettings.json", "{ // a \"comment\n /* x */ \"Password\" :\n \"§\", }" },
        { "appsettings.json", """{ "Jwt": { "Key": "§" } }""" },
        { "appsettings.json", """{ "ApiKeys": { "Stripe": "§" } }""" },
        { "appsettings.json", """{ "Pass\u0077ord": "§" }""" },
        { "appsettings.json", """{ "Variables": [{ "name": "DB_PASSWORD", "value": "§" }] }""" },
        { "appsettings.json", """{ "ConnectionStrings": { "Shop": "Pwd = §; Server=db" } }""" },
        { "appsettings.json", """{ "ConnectionStrings": { "Shop": "Server=db;Password=\"§\"" } }""" },
        { "appsettings.json", """{ "Redis": "cache:6379,password=§,ssl=true" }""" },
        { "appsettings.json", """{ "Hocon": "db {\n password = §\n}" }""" },
        { "appsettings.json", """{ "Feed": "https://feed.example/a?access_token=§&page=2" }""" },
        { "Properties/launchSettings.json", """{ "profiles": { "a": { "environmentVariables": { "DB__PASSWORD": "§" } } } }""" },
        { "Properties/launchSettings.json", """{ "profiles": { "a": { "commandLineArgs": "run --password § --fast" } } }""" },
        { "Properties/launchSettings.json", """{ "profiles": { "a": { "commandLineArgs": "--api-key=\"§\"" } } }""" },
        { "Properties/launchSettings.json", """{ "profiles": { "a": { "commandLineArgs": "Db:Password=§ /token §" } } }""" },
        { "secrets.json", """{ "Mail": { "User": "§" } }""" },
        { "App.config", """<a><add key="Password" value="§" /></a>""" },
        { "App.config", """<a><add value='§'  key='smtp:pwd'/></a>""" },
        { "App.config", """<a><add name="Shop" connectionString="Server=db;Password=&quot;§&quot;" /></a>""" },
        { "App.config", """<a><network userName="ann" password="§" /></a>""" },
        { "App.config", """<a><setting name="ApiKey"><value>§</value></setting></a>""" },
        { "App.config", "<a><hocon><![CDATA[\n db.password  = §\n]]></hocon></a>" },
        { "Program.cs", "Parse(\"\"\"\n  db {\n    password = §\n  }\n  \"\"\");" },
        { "Program.cs", "Parse(\"\"\"db.password   = §\"\"\");" },
        { "Program.cs", "Parse(@\"db { password = \"\"§\"\" }\");" },
        { "Program.cs", "Parse(@\"\n db.password : §\n\");" },
        { "Program.cs", """Parse("db {\n password = \"§\"\n}");""" },
        { "Program.cs", """Parse("a = 1\n" + "password = §\n");""" },
        { "Program.cs", """Parse($"db {{ port = {Port("x")}, password = § }}");""" },
        { "Program.cs", "Parse($$\"\"\"\n db { port = {{port}}\n password = § }\n \"\"\");" },
        { "Program.cs", """var db = $"Password=§;Host={host}";""" },
        { "Program.cs", """var db = "Host=db;Password=" + "§";""" },
        { "Program.cs", """const string ApiKey = "§";""" },
        { "Program.cs", """class A { string Password { get; } = "§"; }""" },
        { "Program.cs", """var token = Variable("TOKEN") ?? "§";""" },
        { "Program.cs", """var secret = mode == "test" ? "§" : Read();""" },
        { "Program.cs", """settings["Db:Password"] = "§";""" },
        { "Program.cs", """SetEnvironmentVariable("DB_PASSWORD", "§");""" },
        { "Program.cs", """Connect(user: "ann", password: "§");""" },
        { "Program.cs", """Use(new NetworkCredential("ann", "§"));""" },
        { "Program.cs", """Tell(new Open("ann", "§")); record Open(string User, string Password);""" },
        { "Program.cs", """var signingKey = Encoding.UTF8.GetBytes("§");""" },
        { "Program.cs", """if (password == "§") { }""" },
        { "Program.cs", """var quote = '"'; // password = §""" },
    };

    [Theory]
    [MemberData(nameof(Files))]
    public void A_secret_in_a_file_is_in_no_output_and_the_file_still_parses(string path, string spelling)
    {
        foreach (var value in Values)
        {
            var text = spelling.Replace(Mark, value, StringComparison.Ordinal);
            var link = Share(new() { [path] = text });
            var listed = Assert.Single(link["secrets"]!.AsArray())!;
            Assert.Equal(value, $"{listed["value"]}");
            Assert.Equal(spelling.Replace(Mark, $"{listed["standIn"]}", StringComparison.Ordinal), $"{link["files"]![path]}");
            RequireParses(path, $"{link["files"]![path]}", $"{listed["standIn"]}");
            Assert.Equal(text, $"{Share(new() { [path] = text }, unmasked: value)["files"]![path]}");
            Assert.DoesNotContain(value, RunSources.Masked(new() { [path] = text })[path], StringComparison.Ordinal);

            var known = new Secrets(SecretSource.File(path, text).Found.Select(secret => secret.Piece.Text));
            Assert.Equal("It threw: *** was refused", known.Mask($"It threw: {value} was refused"));
        }
    }

    [Theory]
    [InlineData("app.conf", "limiter.tokens = 10\nmax-tokens = 100000\ntoken-bucket { size = 5000, mode = shaping }")]
    [InlineData("app.conf", "token-lifetime = 30s\npassword-min-length = 12\npassword.file = login.txt\nsecret.enabled = on")]
    [InlineData("app.conf", "counter.key = visits\npartition-key = Tenant42\nakka.cluster.distributed-data.durable.keys = [\"cart-*\"]")]
    [InlineData("app.conf", "password = ${db.word}\npassword = \"\"\nbypass = always\nkeyboard = qwerty123\nmonkey = banana")]
    [InlineData("app.conf", "class = \"Akka.Persistence.Journal.MemoryJournal2, Akka.Persistence\"\nqueue = order-processing-queue-2024")]
    [InlineData("app.conf", """akka.actor.serialization-bindings { "Shop.ChangePassword, Shop" = json, "Shop.Token" = json }""")]
    [InlineData("appsettings.json", """{ "Logging": { "LogLevel": { "Shop.Secrets": "Debug" } }, "PasswordService": "checker" }""")]
    [InlineData("App.config", """<a type="A.B, A, PublicKeyToken=b77a5c561934e089" publicKeyToken="b77a5c561934e089" />""")]
    [InlineData("appsettings.json", """{ "Tokens": 10, "Port": 8081, "Tenant": "3f2504e0-4f89-11d3-9a0c-0305e82c3301" }""")]
    [InlineData("appsettings.json", """{ "ConnectionStrings": { "Shop": "Data Source=shop.db;Cache=Shared" } }""")]
    [InlineData("appsettings.json", """{ "TokenUrl": "https://login.example/token", "SecretName": "orders" }""")]
    [InlineData("App.config", """<a><add key="Port" value="8081" /><add key="Greeting" value="hello" /></a>""")]
    [InlineData("Program.cs", "Run(token: source.Token); var tokens = 10000; var password = Read();")]
    [InlineData("Program.cs", """Write("Password: "); Write("Invalid token: expired"); Write($"password = {password}");""")]
    [InlineData("Program.cs", """var password = settings["Db:Password"]; var apiKey = config.GetString("shop.api-key");""")]
    [InlineData("Program.cs", """const string Key = "counter"; const string PasswordKey = "Db:Password"; Log("Token={Token}", token);""")]
    [InlineData("Program.cs", """var token = system.ActorOf(props, "ring"); var secret = Ask("Tell me"); Parse("limiter.tokens = 10");""")]
    public void Harmless_values_stay(string path, string text) => Assert.Equal(text, $"{Share(new() { [path] = text })["files"]![path]}");

    [Fact]
    [Trait("Tier", "CI")]
    public void The_labs_own_examples_and_algorithms_have_nothing_to_mask()
    {
        string[] folders = ["docs/examples/Actors", "src/ActorLab.Algorithms", "hocon"];
        var found = from folder in folders
                    from path in Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), "*", SearchOption.AllDirectories)
                    where FileValues.CanRead(path) && !path.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")
                    from secret in SecretSource.File(path, File.ReadAllText(path)).Found
                    where secret.Name != "Block556416" // A block of Bitcoin looks like a key.
                    select $"{path}: {secret.Name} = {secret.Piece.Text}";
        Assert.True(!found.Any(), string.Join('\n', found));
    }

    [Fact]
    public void A_stand_in_has_the_form_of_its_secret()
    {
        var text = """
            { "Pin": 482913, "ApiKey": "3f2504e0-4f89-11d3-9a0c-0305e82c3301", "SigningKey": "q83vEjRWeJCrze8SNFZ4kA==",
              "AesKey": "00112233445566778899aabbccddeeff", "Dsn": "https://ab12@errors.example/7" }
            """;
        var masked = JsonNode.Parse(RunSources.Masked(new() { ["a.json"] = text })["a.json"])!;

        Assert.Equal(100001, (int)masked["Pin"]!);
        Assert.Equal(new Guid("00000000-0000-0000-0000-000000000002"), Guid.Parse($"{masked["ApiKey"]}"));
        Assert.Equal("masked3AAAAAAAAAAAAAAA==", Convert.ToBase64String(Convert.FromBase64String($"{masked["SigningKey"]}")));
        Assert.Equal([.. new byte[15], 4], Convert.FromHexString($"{masked["AesKey"]}"));
        Assert.Equal("masked-5.invalid", new Uri($"{masked["Dsn"]}").Host);
    }

    [Fact]
    public void A_typed_password_still_equals_the_right_one_and_differs_from_a_wrong_one()
    {
        var typed = new Dictionary<string, bool> { ["ann"] = false, ["wrong one"] = true, ["tiger"] = true };
        string[] moves = ["@1 program input ann", "@2 program input \"wrong one\" --node n1", "@3 pbm program input tiger", "@4"];
        var link = Share(new() { ["Program.cs"] = """if (line == "tiger") { }""" }, moves, typed);

        Assert.Equal(
            ["@1 program input ann", "@2 program input \"***\" --node n1", "@3 pbm program input \"masked-2\"", "@4"],
            link["branches"]![0].Texts("moves"));
        Assert.Equal("""if (line == "masked-2") { }""", $"{link["files"]!["Program.cs"]}");
    }

    [Theory]
    [InlineData("", "login ann tiger", true)]
    [InlineData("", "set password=tiger", true)]
    [InlineData("", "Blue-tiger-4711", true)]
    [InlineData("var password = Console.ReadLine();", "tiger", true)]
    [InlineData("var name = Console.ReadLine();", "tiger", false)]
    [InlineData("", "deposit tiger-7 100", false)]
    public void Without_a_prompt_a_typed_line_is_judged_by_its_words_and_by_the_code(string code, string line, bool isMasked)
    {
        var link = Share(new() { ["Program.cs"] = code }, [$"@1 program input \"{line}\""], new() { [line] = false });
        Assert.Equal(isMasked, !$"{link["branches"]}".Contains("tiger", StringComparison.Ordinal));
    }

    [Fact]
    public void A_damaged_file_is_read_to_its_end()
    {
        const string marks = "{}[]()\"'$@=:,.#\\\n<>/*";
        var rows = Files.Select(row => ((string)row[0], (string)row[1])).ToList();
        for (var seed = 0; seed < 5_000; seed++)
        {
            var random = new Random(seed);
            var (path, text) = rows[random.Next(rows.Count)];
            text = text.Replace(Mark, Values[0], StringComparison.Ordinal);
            for (var edits = random.Next(4); edits >= 0 && text.Length > 0; edits--)
            {
                var place = random.Next(text.Length);
                text = random.Next(4) == 0 ? text[..place] : text.Insert(place, $"{marks[random.Next(marks.Length)]}");
            }

            var error = Record.Exception(() => RunSources.Masked(new() { [path] = text }));
            Assert.True(error is null, $"Seed {seed}: {error}\n{text}");
        }
    }

    private static JsonObject Share(
        Dictionary<string, string> files, string[]? moves = null, Dictionary<string, bool>? typed = null, params string[] unmasked) =>
        SharedRun.Answer(new PageRequest.Mask(files, [], [[.. moves ?? []]], [.. unmasked]), typed: typed);

    private static void RequireParses(string path, string text, string standIn)
    {
        switch (Path.GetExtension(path))
        {
            case ".json":
                JsonNode.Parse(text, documentOptions: new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true });
                break;
            case ".config":
                Assert.All(XDocument.Parse(text).DescendantNodes().OfType<XCData>(), data => ConfigurationFactory.ParseString(data.Value));
                break;
            case ".cs":
                var tree = CSharpSyntaxTree.ParseText(text);
                Assert.Empty(tree.GetDiagnostics());
                var hocon = tree.GetRoot().DescendantTokens().Where(token => token.Parent.IsKind(SyntaxKind.StringLiteralExpression))
                    .Where(token => text.StartsWith("Parse", StringComparison.Ordinal))
                    .Where(token => token.ValueText.Contains(standIn, StringComparison.Ordinal));
                Assert.All(hocon, token => ConfigurationFactory.ParseString(token.ValueText));
                break;
            default:
                ConfigurationFactory.ParseString(text);
                break;
        }
    }
}
