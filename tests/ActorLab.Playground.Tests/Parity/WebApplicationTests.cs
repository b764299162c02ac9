namespace ActorLab.Tests.Playground.Parity;

[Trait("Tier", "CI")]
public sealed class WebApplicationTests(PageProcess page) : IClassFixture<PageProcess>
{
    private const string Hall = """
        using Akka.Actor;
        using Akka.Hosting;
        using Microsoft.AspNetCore.Mvc;

        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddControllers();
        builder.Services.AddHealthChecks();
        builder.Services.AddOpenApi().AddSwaggerGen(options => options.SwaggerDoc("v1", new Microsoft.OpenApi.OpenApiInfo { Title = "a" }));
        builder.Services.AddAkka("hall", akka => akka.WithActors((system, registry) => registry.Register<Hall>(system.ActorOf<Hall>())));
        var app = builder.Build();
        app.UseSwagger().UseSwaggerUI();
        app.MapOpenApi();
        app.Use((context, next) => { Console.WriteLine($"{context.Request.Method} {context.Request.Path}"); return next(context); });
        app.MapPost("/seats/{seat:int}", async (int seat, Guest guest, IRequiredActor<Hall> hall) =>
            await hall.ActorRef.Ask<bool>(seat) ? Results.Ok(guest.Name) : Results.Conflict()).WithOpenApi();
        app.MapGet("/broken", int () => throw new FormatException("No such seat"));
        app.MapHealthChecks("/health");
        app.MapControllers();
        app.Run();

        public record Guest(string Name);
        public class Hall : ReceiveActor
        {
            private readonly HashSet<int> _taken = [];
            public Hall() { Receive<int>(seat => Sender.Tell(_taken.Add(seat))); Receive<string>(_ => Sender.Tell(_taken.Count)); }
        }
        [ApiController]
        public class SeatsController(IRequiredActor<Hall> hall) : ControllerBase
        {
            [HttpGet("/seats")]
            public async Task<int> Count() => await hall.ActorRef.Ask<int>("count");
        }
        """;

    internal const string WebProject = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
        </Project>
        """;

    [Theory]
    [InlineData("""POST /seats/2 '{"name": "Bob"}'""", "n1 answers: 200 \"Bob\"")]
    [InlineData("""POST /seats/1 '{"name": "Bob"}'""", "n1 answers: 409")]
    [InlineData("POST /seats/2 '{'", "n1 answers: 400")]
    [InlineData("GET /seats", "n1 answers: 200 1")]
    [InlineData("GET /health", "n1 answers: 200 Healthy")]
    [InlineData("GET /nothing", "n1 answers: 404")]
    [InlineData("GET /broken", "GET /broken has thrown. (FormatException: No such seat)")]
    public async Task A_pasted_web_application_answers_through_its_middleware(string request, string expected)
    {
        TypedLine[] lines = [new(2, """request http POST /seats/1 '{"name": "Ann"}'"""), new(3, $"request http {request}")];

        var outcome = await page.Play(TabRun.Of(new() { ["Program.cs"] = Hall }, 5, lines));

        Assert.True(outcome.Shown.Contains(expected, StringComparison.Ordinal), outcome.Shown);
        Assert.Equal(["POST /seats/1", string.Join(' ', request.Split(' ')[..2])], outcome.Printed);
    }

    [Theory]
    [InlineData("program output", "pong")]
    [InlineData("node kill n1", "Connection refused (localhost:5100)")]
    [InlineData("node pause n1", "TaskCanceledException")]
    [InlineData("partition isolate n1", "TaskCanceledException")]
    public async Task A_request_between_processes_goes_through_the_faults(string fault, string expected)
    {
        var files = ServerAnd("""
            await Task.Delay(4000);
            try { Console.WriteLine(await http.GetStringAsync("http://localhost:5100/old")); }
            catch (Exception error) { Console.WriteLine(error is HttpRequestException ? error.Message : error.GetType().Name); }
            """);

        var outcome = await page.Play(TabRun.Of(files, 20, new TypedLine(3, fault)));

        Assert.Equal([expected], outcome.Printed);
    }

    [Theory]
    [InlineData("http://n1/missing", "was stopped", "Nodes Keep Running: Violated")]
    [InlineData("http://payments.invalid/", "Nodes Keep Running", "payments.invalid is outside the tab")]
    public async Task Only_a_request_that_stays_in_the_tab_can_be_the_programs_fault(string address, string absent, string expected)
    {
        var outcome = await page.Play(TabRun.Of(ServerAnd($"""await http.GetStringAsync("{address}");"""), 5));

        Assert.True(outcome.Shown.Contains(expected, StringComparison.Ordinal), outcome.Shown);
        Assert.DoesNotContain(absent, outcome.Shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_that_bootstraps_with_Akka_Management_forms_and_takes_a_steady_load()
    {
        const string Program = """
            using Akka.Cluster.Hosting;
            using Akka.Hosting;
            using Akka.Management;
            using Akka.Management.Cluster.Bootstrap;
            using Akka.Remote.Hosting;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddAkka("shop", akka => akka.WithRemoting("localhost", 8081).WithClustering().WithAkkaManagement(port: 8558)
                .WithClusterBootstrap(options => options.ContactPointDiscovery.ServiceName = "shop"));
            var app = builder.Build();
            app.MapGet("/members", (Akka.Actor.ActorSystem system) => Console.WriteLine(
                $"{Environment.GetEnvironmentVariable("ACTORLAB_NODE")} {Akka.Cluster.Cluster.Get(system).State.Members.Count}"));
            app.Run();
            """;
        TypedLine[] lines = [new(15, "request http GET /members --rate 1"), new(17.5, "request stop")];

        var outcome = await page.Play(TabRun.Of(new() { ["Program.cs"] = Program }, 25, lines));

        Assert.True(outcome.Printed is ["n1 3", "n2 3", "n3 3"], outcome.Shown);
    }

    [Fact]
    public async Task A_request_may_be_what_creates_the_actor_system()
    {
        const string Program = """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton(_ => Akka.Actor.ActorSystem.Create("late"));
            var app = builder.Build();
            app.MapGet("/", (Akka.Actor.ActorSystem system) => system.Name);
            app.Run();
            """;

        var outcome = await page.Play(TabRun.Of(new() { ["Program.cs"] = Program }, 5, new TypedLine(2, "request http GET /")));

        Assert.Contains("n1 answers: 200 late", outcome.Shown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""Console.WriteLine(await http.GetStringAsync("/ping"));""", "pong")]
    [InlineData("""Console.WriteLine((await http.GetAsync($"/ping?{new string('a', 200)}")).StatusCode);""", "RequestUriTooLong")]
    [InlineData("""await http.GetAsync("/login"); Console.WriteLine(await http.GetStringAsync("/who"));""", "ann")]
    [InlineData("""try { await http.GetAsync("/slow"); } catch (TaskCanceledException) { await Task.Delay(500); }""", "aborted")]
    [InlineData("""Console.WriteLine((await http.PostAsync("/large", new StringContent("12345678901"))).StatusCode);""", "OK")]
    public async Task A_server_has_the_port_and_the_limits_that_it_gives_Kestrel(string client, string expected)
    {
        var outcome = await page.Play(TabRun.Of(ConfiguredServerAnd(client), 10));

        Assert.True(outcome.Printed.SequenceEqual([expected]), outcome.Shown);
    }

    [Fact]
    public async Task A_body_that_Kestrel_would_refuse_stops_the_run()
    {
        var files = ConfiguredServerAnd("""await http.PostAsync("/small", new StringContent("12345678901"));""");

        var outcome = await page.Play(TabRun.Of(files, 10));

        Assert.Contains("POST /small has a body above Kestrel's limit of 10 bytes", outcome.Shown, StringComparison.Ordinal);
    }

    private static Dictionary<string, string> ConfiguredServerAnd(string client) =>
        new(ServerAnd($"http.BaseAddress = new Uri(\"http://localhost:5200\");\n{client}"))
        {
            ["Server/Program.cs"] = """
                var builder = WebApplication.CreateBuilder();
                builder.WebHost.ConfigureKestrel(kestrel =>
                {
                    kestrel.ListenAnyIP(5200);
                    kestrel.Limits.MaxRequestLineSize = 100;
                    kestrel.Limits.MaxRequestBodySize = 10;
                });
                var app = builder.Build();
                app.MapGet("/ping", () => "pong");
                app.MapGet("/login", (HttpResponse response) => response.Cookies.Append("user", "ann"));
                app.MapGet("/who", (HttpRequest request) => request.Cookies["user"]);
                app.MapGet("/slow", (CancellationToken gone) => Task.Delay(9000, gone).ContinueWith(_ => Console.WriteLine("aborted")));
                app.MapPost("/small", () => "taken");
                app.MapPost("/large", [Microsoft.AspNetCore.Mvc.RequestSizeLimit(100)] () => "taken");
                app.Run();
                """,
        };

    private static Dictionary<string, string> ServerAnd(string client) => new()
    {
        ["Server/Server.csproj"] = WebProject,
        ["Server/Program.cs"] = """
            var app = WebApplication.Create();
            app.MapGet("/old", () => Results.Redirect("/ping"));
            app.MapGet("/ping", () => "pong");
            app.Run("http://*:5100");
            """,
        ["Client/Client.csproj"] = WebProject,
        ["Client/Program.cs"] = $"using var http = new HttpClient {{ Timeout = TimeSpan.FromSeconds(3) }};\n{client}",
    };
}
