using ActorLab.Agent;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Describing;

public sealed class DraftTests : IDisposable
{
    private const string StandIn = ProgramSettings.StandIn;

    private readonly Checkout _repository = new();
    private readonly Dictionary<string, string> _libraries = [];
    private readonly Composition _composition = new([], []) { PostgresHosts = ["db"], RedisHosts = ["cache"] };

    [Theory]
    [InlineData("Main", "Host=db;Database=shop;Username=u;Password=hunter2", "Postgres(\"shop\")")]
    [InlineData("Main", "Server=db;Password=hunter2;Search Path=x", "Postgres(\"app\") + \";search path=x\"")]
    [InlineData("Main", "Server=sql;Password=hunter2;", $"\"Server=sql;Password={StandIn};\"")]
    [InlineData("ConnectionStrings__Cache", "cache,password=hunter2", "Redis()")]
    [InlineData("Cache", "a:6379,b:6379,ssl=true,password=x, abortConnect=false", "Redis() + \",abortConnect=false\"")]
    [InlineData("ADMINPASS", "hunter", $"\"{StandIn}\"")]
    [InlineData("Mongo", "mongodb://bob:hun/ter@mongo:27017/", $"\"mongodb://bob:{StandIn}@mongo:27017/\"")]
    [InlineData("Profile", "ftp://files:21/users/bob@home", "\"ftp://files:21/users/bob@home\"")]
    [InlineData("CACHE_HOST", "cache", "\"cache\"")]
    [InlineData("Broker", "amqp://guest:hunter2@mq", $"\"amqp://guest:{StandIn}@mq\"")]
    [InlineData("Jwt__Key", "hunter2", $"\"{StandIn}\"")]
    [InlineData("Upstream", "bob:password", $"\"bob:{StandIn}\"")]
    [InlineData("Upstream", "ann@example.com:hunter2", $"\"ann@example.com:{StandIn}\"")]
    [InlineData("Upstream", "ann:BlueKettleRiver", $"\"ann:{StandIn}\"")]
    [InlineData("Users", "ann:kettle,bob:blue-river", $"\"ann:{StandIn},bob:{StandIn}\"")]
    [InlineData("Sidecar", "redis:alpine", "\"redis:alpine\"")]
    [InlineData("Store", "bob:hunter@db:3306/shop", $"\"bob:{StandIn}@db:3306/shop\"")]
    [InlineData("Broker", "kafka:29092", "\"kafka:29092\"")]
    [InlineData("Image", "shop:1.2.3-alpine", "\"shop:1.2.3-alpine\"")]
    [InlineData("Prefix", "shop:orders-v2", "\"shop:orders-v2\"")]
    [InlineData("Contact", "mailto:admin@example.com", "\"mailto:admin@example.com\"")]
    [InlineData("Hook", "https://hooks.example/T1/a1b2c3d4e5f6a7b8c9d0e1f2", $"\"https://hooks.example/T1/{StandIn}\"")]
    [InlineData("Self", "https://shop:5001/v1", "\"http://n1:8080/v1\"")]
    [InlineData("Motto", "\"); Evil();\n\\", "\"\\\"); Evil();\\u000a\\\\\"")]
    public void A_variable_leads_to_the_labs_servers_and_has_no_password(string name, string value, string code)
    {
        Add("shop", "Npgsql").Variables[name] = value;
        Assert.Equal(code, NewDraft().Groups[0].Variables[name].Code);
    }

    [Fact]
    public void A_password_is_not_copied_from_the_arguments()
    {
        Add("shop").Arguments.AddRange(["--password", "hunter2", "--fast"]);
        Assert.Equal(["--password", StandIn, "--fast"], NewDraft().Groups[0].Arguments);
    }

    [Fact]
    public void A_secret_is_not_copied_under_a_second_name()
    {
        var variables = Add("shop").Variables;
        variables["MAIL_PASSWORD"] = "hunter2";
        variables["MAIL"] = "hunter2";
        var given = new Dictionary<string, string> { ["BUS_TOKEN"] = "hunter3", ["BUS"] = "hunter3" };

        var draft = new Draft(_composition, _libraries, new AppRequest([]) { Environment = given });
        Assert.All(draft.Groups[0].Variables.Values, setting => Assert.Equal(StandIn, setting.Value));
        Assert.Equal(
            "A made-up secret replaces the real one in MAIL_PASSWORD, MAIL, BUS_TOKEN, BUS.",
            new ActorLab.Workbench.Secrets([]).Mask(draft.Notes.Single()));
    }

    [Fact]
    public void A_password_of_letters_is_not_copied_from_an_argument_or_from_inside_a_value()
    {
        _composition.Secrets.AddRange(["BlueKettleRiver", "postgres"]);
        var shop = Add("shop");
        shop.Variables["LOGIN"] = "postgres/BlueKettleRiver";
        shop.Arguments.AddRange(["-u", "ann:kettle", "--as=bob:kettle", "BlueKettleRiver"]);

        var draft = NewDraft();
        Assert.Equal($"postgres/{StandIn}", draft.Groups[0].Variables["LOGIN"].Value);
        Assert.Equal(["-u", $"ann:{StandIn}", $"--as=bob:{StandIn}", StandIn], draft.Groups[0].Arguments);
        Assert.EndsWith("LOGIN, the arguments of shop.", draft.Notes.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_alias_leads_to_its_node_and_an_address_that_does_not_is_noted()
    {
        var web = Add("web");
        web.Arguments.Add("--api=http://back:80");
        web.Variables["PEER"] = "api:4053";
        Add("api").Aliases.Add("back");

        var draft = NewDraft();
        Assert.Equal(("--api=http://n2:8080", true), (draft.Groups[0].Arguments[0], draft.Groups[1].IsAddressed));
        Assert.StartsWith("The host in PEER", draft.Notes.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_cluster_gets_three_nodes_and_only_its_members()
    {
        Add("front");
        Add("member", "Akka", "Akka.Cluster");

        var draft = NewDraft();
        Assert.Equal([("member", 3)], draft.Groups.Select(group => (group.Program, group.Count)));
        Assert.StartsWith("front is left out", draft.Notes.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void Too_many_replicas_are_cut_to_what_a_lab_has()
    {
        Add("web").Replicas = 2;
        Add("worker").Replicas = int.MaxValue;
        Assert.Equal([2, 7], NewDraft().Groups.Select(group => group.Count));
    }

    [Fact]
    public void A_server_that_was_asked_for_takes_the_place_of_the_one_in_the_settings()
    {
        Add("shop", "Npgsql");
        _repository.Write("src/shop/bin/appsettings.json", """{ "ConnectionStrings": { "Main": "Host=real;Database=shop" } }""");
        var draft = NewDraft();

        Assert.False(draft.TryAddServers(["logs:5341"]));
        Assert.True(draft.TryAddServers(["real:5432"]));
        Assert.False(draft.TryAddServers(["real:5432"]));
        Assert.Equal("Postgres(\"shop\")", draft.Groups[0].Variables["ConnectionStrings__Main"].Code);
        Assert.Equal("--app shop.cs --store postgres", string.Join(' ', draft.RequestFor("shop.cs").Words()));
    }

    [Theory]
    [InlineData("200 400", true)]
    [InlineData("404", true)]
    [InlineData("400", false)]
    [InlineData("401", false)]
    [InlineData("302", false)]
    public void A_route_that_only_turns_requests_away_is_left_out(string statuses, bool isKept)
    {
        var tried = new Tried("shop", new Guess("GET /", "") { Method = "GET" }) { Answers = statuses.Split(' ') };
        Assert.Equal(isKept, SurveyRun.ByAnswers(tried).IsKept());
    }

    [Theory]
    [InlineData("POST /admin/shutdown", true)]
    [InlineData("POST /cluster/members/leave", true)]
    [InlineData("KillNode to Admin", true)]
    [InlineData("GET /skills", false)]
    [InlineData("POST /rooms/{id}/leave", false)]
    public void What_sounds_fatal_is_not_sent(string name, bool isFatal) => Assert.Equal(isFatal, SurveyRun.SoundsFatal(name));

    [Theory]
    [InlineData("FetchResult to Index", true)]
    [InlineData("GetResult to Job", false)]
    [InlineData("Track to Parcel", false)]
    public void An_answer_is_not_sent(string name, bool isAnswer) => Assert.Equal(isAnswer, SurveyRun.SoundsLikeAnswer(name));

    public void Dispose() => _repository.Dispose();

    private ComposedProgram Add(string name, params string[] packages)
    {
        var program = new ComposedProgram(name, _repository.Program(name));
        _libraries[program.Project] = _repository.Build(name, packages);
        _composition.Programs.Add(program);
        return program;
    }

    private Draft NewDraft() => new(_composition, _libraries, new AppRequest([]));
}
