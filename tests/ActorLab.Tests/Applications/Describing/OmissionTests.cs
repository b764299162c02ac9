using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;

namespace ActorLab.Tests.Applications.Describing;

/// <summary>Whatever a repository says is either taken or listed.</summary>
public sealed class OmissionTests : IDisposable
{
    private readonly Checkout _repository = new();

    public OmissionTests() => _repository.Program("Api");

    [Theory]
    [InlineData("compose.override.yaml")]
    [InlineData("docker-compose.override.yml")]
    public void An_override_keeps_what_it_does_not_mention(string name)
    {
        var sql = _repository.Write("init.sql", "");
        _repository.Write(name, """
            services:
              api: { deploy: { resources: {} }, environment: { A: !reset null, B: green } }
              db: { volumes: ["./data:/var/lib/postgresql/data"] }
              mail: !reset null
            """);
        var composition = Compose("""
            api: { image: api, deploy: { replicas: 2 }, environment: [A=1, B=red, C=3] }, mail: { image: mail },
            db: { image: postgres, volumes: ["${PWD}/init.sql:/docker-entrypoint-initdb.d/init.sql"] }
            """);

        Assert.Equal((2, "B=green C=3"), (composition.Programs[0].Replicas, Variables(composition.Programs[0])));
        Assert.Equal([sql], composition.SqlFiles);
        Assert.Empty(composition.Notes);
    }

    [Theory]
    [InlineData("image: api, profiles: [debug]", "does not start it, because .* profile")]
    [InlineData("image: api, scale: 0", "no replicas")]
    [InlineData("image: api, deploy: { replicas: $COUNT }", "how many replicas.*lacks COUNT")]
    [InlineData("image: api, command: --mode $MODE, env_file: a.env", "lacks MODE.*without its env_file")]
    [InlineData("image: api, entrypoint: ./start.sh, volumes: ['./a.json:/a.json']", "without its entrypoint, volumes")]
    [InlineData("image: api, extends: { file: gone.yml, service: base }", "gone.yml was not read.*extends base")]
    [InlineData("build: { dockerfile_inline: \"ENV A=1 B=2\\nCMD dotnet Api.dll -x\" }", "ENV A, ENV B, start script or arguments")]
    [InlineData("build: front", "does not lead to one .NET project")]
    [InlineData("image: redis, command: --appendonly yes", "without its command")]
    [InlineData("image: postgres, volumes: ['./gone:/docker-entrypoint-initdb.d']", "did not find the source")]
    [InlineData("image: postgres, volumes: ['./src/Api:/docker-entrypoint-initdb.d']", "Api.csproj, because the lab loads only SQL")]
    public void What_a_service_loses_is_noted(string service, string note) =>
        Assert.Matches(note, string.Concat(Compose($"api: {{ image: api }}, it: {{ {service} }}").Notes));

    [Theory]
    [InlineData("services: { a: { extends: b }, b: { extends: a } }")]
    [InlineData("include: [compose.yaml, compose.yaml]")]
    [InlineData("services: &all { a: *all, b: *all }")]
    public void A_cycle_is_refused(string text) =>
        Assert.Throws<BadInput>(() => Compositions.Of([_repository.Write("compose.yaml", text)]));

    [Fact]
    public void Files_and_programs_that_are_not_used_are_noted()
    {
        _repository.Program("Tool");
        _repository.Write("compose.prod.yml", "");
        _repository.Write(".env", "");
        _repository.Write("other/compose.yml", "");
        Assert.Matches(@"prod\.yml.*\.env.*Tool\.csproj.*other.compose", string.Concat(Compose("api: { image: api }").Notes));
    }

    [Theory]
    [InlineData("Local", "back")]
    [InlineData("$\"{{{Local}}}\"", "{back}")]
    [InlineData("name: Names.Web.Api", "shop-api")]
    [InlineData("Shared.Names.Jobs.Api", "jobs")]
    [InlineData("$\"{Local}-\" + nameof(Projects.Api).ToLowerInvariant()", "back-api")]
    public void A_project_may_be_named_by_a_constant(string expression, string name)
    {
        _repository.Write("Shared/Shared.csproj", "<Project />");
        _repository.Write("Shared/Aspire/Names.cs", """
            namespace Shared;
            public static class Names
            {
                const string Prefix = "shop";
                public static class Web { public const string Api = Prefix + "-api"; }
                public static class Jobs { public static readonly string Api = "jobs"; }
            }
            """);
        var composition = Aspire($"const string Local = \"back\"; var n = 2; b.AddProject<Projects.Api>({expression}).WithReplicas(n);");
        Assert.Equal((name, 2), (composition.Programs[0].Name, composition.Programs[0].Replicas));
        Assert.Empty(composition.Notes);
    }

    [Theory]
    [InlineData("", "P=3")]
    [InlineData(", \"second\"", "P=2")]
    [InlineData(", launchProfileName: \"first\"", "P=1")]
    [InlineData(", launchProfileName: null", "")]
    public void A_project_gets_the_profile_that_is_named_or_else_that_of_the_AppHost(string argument, string variables)
    {
        _repository.Write("Host/Properties/launchSettings.json", """{ "profiles": { "https": { "commandName": "Project" } } }""");
        _repository.Write("src/Api/Properties/launchSettings.json", """
            { "profiles": { "first": { "commandName": "Project", "environmentVariables": { "P": "1" } },
                "second": { "commandName": "Project", "environmentVariables": { "P": "2" } },
                "https": { "commandName": "Project", "environmentVariables": { "P": "3" } } } }
            """);
        Assert.Equal(variables, Variables(Aspire($"b.AddProject<Projects.Api>(\"api\"{argument});").Programs[0]));
    }

    [Fact]
    public void Endpoints_and_resources_inside_arguments_are_read()
    {
        var sql = _repository.Write("init/a.sql", "");
        var composition = Aspire("""
            var api = b.AddProject<Projects.Api>("api");
            b.AddProject<Projects.Api>("web").WithReference(api).WithEnvironment(value: $"{api.GetEndpoint("http")}/v1", name: "URL")
                .WithReference(b.AddPostgres("pg").WithInitFiles("../init").AddDatabase("shop"));
            api.WithHttpEndpoint(name: "admin");
            """);
        Assert.Equal(
            "URL=http://api/v1 ConnectionStrings__shop=Host=pg;Database=shop "
            + "services__api__http__0=http://api services__api__https__0=http://api services__api__admin__0=http://api",
            Variables(composition.Programs[1]));
        Assert.Equal([sql], composition.SqlFiles);
        Assert.Empty(composition.Notes);
    }

    [Theory]
    [InlineData("b.AddProject<Projects.Api>(args[0]);", @"the name in AddProject")]
    [InlineData("b.AddProject<Projects.Gone>(\"gone\");", "gone is left out")]
    [InlineData("b.AddProject<Projects.Api>(\"x\", \"typo\");", "no launch profile typo")]
    [InlineData("b.AddProject<Projects.Api>(\"x\", args[0]);", "launch profile for x")]
    [InlineData("b.AddOurServices();", "AddOurServices")]
    [InlineData("Configure(api); Helpers.Wire(b);", @"Configure\(api\), Wire\(b\)")]
    [InlineData("var n = 1; n++; api.WithReplicas(n);", @"WithReplicas\(n\) of api")]
    [InlineData("const string A = B + B, B = A + A; api.WithArgs(A);", "WithArgs")]
    [InlineData("api.WithHttpEndpoint(env: \"PORT\");", "WithHttpEndpoint")]
    [InlineData("api.WithEnvironment(\"PORT\", api.GetEndpoint(\"http\").Property(Port));", @"WithEnvironment\(PORT\)")]
    [InlineData("api.WithLogin(\"kettle\");", @"WithLogin\(\.\.\.\)")]
    [InlineData("b.AddPostgres(\"pg\").AddDatabase(\"db\").WithCreationScript(sql);", "WithCreationScript")]
    [InlineData("foreach (var x in args) { b.AddRedis(x); }", "AddRedis.*foreach")]
    [InlineData("new Wiring(b);", @"Wiring\(b\)")]
    [InlineData("\n#if DEBUG\nb.AddOne();\n#else\nb.AddOther();\n#endif\n", "AddOne.*AddOther")]
    [InlineData("api.WithEnvironment(\"K\", \"v);\n", @"WithEnvironment\(K\).*cannot parse line")]
    [InlineData("a.B(", "cannot parse line")]
    [InlineData("a.B<;", "cannot parse line")]
    [InlineData("a.B<C", "cannot parse line")]
    [InlineData("x = a.B(\"c", "cannot parse line")]
    [InlineData("a.B(c, /* d", "cannot parse line")]
    public void What_an_AppHost_does_in_other_ways_is_noted(string source, string note) =>
        Assert.Matches(note, string.Concat(Aspire($"var api = b.AddProject<Projects.Api>(\"api\"); {source}").Notes));

    [Fact]
    public void Only_a_message_for_another_class_is_left_out_without_a_word()
    {
        var omissions = new Omissions(new Survey(
            [
                Blind("Feed", "Cows", "Cow"), Blind("Kick", "Cows", "Cow").LeftOut("it throws") with { HasFailed = true },
                Blind("Lay", "Cows", "Hen").LeftOut("no answer"), Blind("Lay", "Owls", "Hen").LeftOut("no answer"),
            ],
            []));
        Assert.Equal(["Kick to Cows is left out: it throws"], omissions.Failures);
        Assert.StartsWith("Owls gets no operation", Assert.Single(omissions.NotReached), StringComparison.Ordinal);

        static Tried Blind(string message, string actor, string handler) =>
            new("farm", new Guess($"{message} to {actor}", "") { Actor = actor, Handlers = [handler], IsBlind = true });
    }

    public void Dispose() => _repository.Dispose();

    private static string Variables(ComposedProgram program) => string.Join(' ', program.Variables.Select(one => $"{one.Key}={one.Value}"));

    private Composition Compose(string services)
    {
        _repository.Write("compose.yaml", $"services: {{ {services.ReplaceLineEndings(" ")} }}");
        return Compositions.Of([_repository.Root])[0];
    }

    private Composition Aspire(string source)
    {
        _repository.Write("Host/AppHost.cs", $"var b = DistributedApplication.CreateBuilder(args); {source} b.Build().Run();");
        const string project = """<Project Sdk="Aspire.AppHost.Sdk"><ProjectReference Include="..\Shared\Shared.csproj" /></Project>""";
        return Compositions.Of([_repository.Write("Host/Host.csproj", project)])[0];
    }
}
