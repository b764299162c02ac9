using ActorLab.Controller;

namespace ActorLab.Specs.Seeded;

/// <summary>From a repository with a compose file to a verdict.</summary>
[Trait("Tier", "CI")]
public sealed class DescribeSpecs : IDisposable
{
    private readonly Workplace _here = new();

    [Fact]
    public async Task What_it_writes_holds_and_has_neither_a_secret_nor_a_request_that_does_harm()
    {
        _here.Write("secrets/Microsoft/UserSecrets/notes/secrets.json", """{ "Leak": "from the user's secrets" }""");
        _here.Write("compose.yaml", """
            services:
              notes:
                build: Notes
                deploy: { replicas: 2 }
                environment: { ASPNETCORE_ENVIRONMENT: Development, MAIL_PASSWORD: hunter2 }
            """);
        _here.Write("Notes/Notes.csproj", """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings><UserSecretsId>notes</UserSecretsId>
              </PropertyGroup>
            </Project>
            """);
        _here.Write("Notes/Program.cs", """
            var app = WebApplication.Create(args);
            var notes = new System.Collections.Concurrent.ConcurrentDictionary<Guid, Note>();
            app.MapPut("/notes/{id}", (Guid id, Note note) => notes[id] = note);
            app.MapGet("/notes/{id}", (Guid id) => notes.TryGetValue(id, out var note) ? Results.Ok(note) : Results.NotFound());
            app.MapGet("/notes/{id}/text", (Guid id) => notes[id].Text);
            app.MapDelete("/notes/{id}", (Guid id) => notes.TryRemove(id, out _));
            app.MapGet("/admin", () => Results.Unauthorized());
            app.MapPost("/retire", () => { _ = Task.Delay(1_000).ContinueWith(_ => app.Lifetime.StopApplication()); });
            _ = new HttpClient().GetAsync("https://weather.example");
            if (app.Configuration["Leak"] is null && app.Configuration["MAIL_PASSWORD"] is not null) app.Run();
            record Note(string Text, int Stars);
            """);
        var describe = OwnProgram.StartInfo(["describe", "Notes"]);
        describe.Environment["APPDATA"] = Path.Combine(_here.Folder, "secrets");

        var output = await _here.Run(0, describe);
        Assert.Contains("""PUT /notes/{id} with { "text": "key-1", "stars": 2 } -> 200""", output, StringComparison.Ordinal);
        Assert.Matches("POST /retire is left out: after it, n. exited", output);
        Assert.Matches("GET /admin is left out: .* sign in", output);
        Assert.Matches("/text is left out: .* 500 .*KeyNotFoundException", output);
        Assert.Matches("(?ms)^failed .*/retire.*^note .*^not reached .*/admin.*^read .*all runs may hold", output);
        Assert.Contains("weather.example:443", output, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "hunter2", output + await File.ReadAllTextAsync(Path.Combine(_here.Folder, "Notes.cs")), StringComparison.Ordinal);
        Assert.Matches(
            "(?s)2 runs: all hold.*No check reads", await _here.Lab(0, "simulate", "--app", "Notes.cs", "--runs=2", "--threads=1"));
        Assert.Contains("overwrites no file", await _here.Lab(2, "describe", "Notes"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Every_region_gets_operations_and_a_message_that_fails_is_listed_first()
    {
        string[] regions = ["Cows", "Hens", "Pigs"];
        var version = typeof(Akka.Hosting.ActorRegistry).Assembly.GetName().Version!.ToString(3);
        _here.Write("Farm/Farm.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="Akka.Cluster.Hosting" Version="{version}" /></ItemGroup>
            </Project>
            """);
        _here.Write("Farm/Program.cs", """
            global using Akka.Actor;
            using Akka.Cluster.Hosting; using Akka.Cluster.Sharding; using Akka.Hosting; using Akka.Remote.Hosting;
            var builder = Host.CreateApplicationBuilder(args);
            builder.Services.AddAkka("farm", akka => akka.WithRemoting("localhost", 4053)
                .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://farm@localhost:4053"] })
                .WithShardRegion<Cows>("cows", _ => Props.Create<Cows.Entity>(), Only<Cows.Message>(), new ShardOptions())
                .WithShardRegion<Hens>("hens", _ => Props.Create<Hens.Entity>(), Only<Hens.Message>(), new ShardOptions())
                .WithShardRegion<Pigs>("pigs", _ => Props.Create<Pigs.Entity>(), Only<Pigs.Message>(), new ShardOptions())
                .WithShardRegion<Owls>("owls", _ => Props.Empty, Only<Owls>(), new ShardOptions())
                .WithActors((system, _) =>
                    ClusterSharding.Get(system).Start("bees", Props.Empty, ClusterShardingSettings.Create(system), Only<Owls>())));
            builder.Build().Run();
            static IMessageExtractor Only<T>() => HashCodeMessageExtractor.Create(3, message => message is T ? "one" : null);
            public class Owls;
            public record Kick : Cows.Message;
            public class Egg { public int Weight => throw new NotSupportedException("It is too fragile to send."); }
            public record Tickle : Pigs.Message;
            public record Lay : Hens.Message;
            """);
        foreach (var region in regions)
        {
            _here.Write($"Farm/{region}.cs", $$"""
                public class {{region}}
                {
                    public abstract record Message;
                    {{string.Concat(Enumerable.Range(1, 7).Select(number => $"public record Feed{number} : Message;"))}}
                    public class Entity : ReceiveActor
                    {
                        public Entity() => Receive<Message>(message =>
                        {
                            Sender.Tell((object)message switch { Kick => throw new FormatException("Moo."), Lay => new Egg(), _ => 1 });
                            if ((object)message is Tickle) throw new FormatException("Oink.");
                        });
                    }
                }
                """);
        }

        var output = await _here.Lab(0, "describe", "Farm");
        var description = await File.ReadAllTextAsync(Path.Combine(_here.Folder, "Farm.cs"));
        Assert.All(regions, region => Assert.Matches($@"(?s)(new {region}\.Feed.*?){{7}}", description));
        Assert.Matches("(?m)^failed +Lay to Hens is kept.*Serialization breaks", output);
        Assert.Matches("(?ms)Kick to Cows is left out.*FormatException.*^not reached Owls gets no.*region bees.*^nodes ", output);
        Assert.Matches("Tickle to Pigs is answered and kept.*FormatException: Oink", output);
        Assert.DoesNotContain("Kick to Hens", output, StringComparison.Ordinal);
        Assert.Contains(
            "Serialization", await _here.Lab(1, "simulate", "--app=Farm.cs", "--faults=none", "--seed=1"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Its_checks_of_data_hold_for_the_shop_and_find_its_lost_writes()
    {
        await _here.Lab(0, "describe", Applications.Apps.Example("Shop"), "--out=Described.cs");
        string[] simulate = ["simulate", "--app=Described.cs", "--time=10s", "--shrink-time=0"];

        await _here.Lab(0, [.. simulate, "--faults=crash.write=3s", "--runs=4"]);
        Assert.Matches(
            @"(?s)has its effect on GET /baskets/\{basket\}: .*why +For POST .*Basket never stored Added \(Basket.cs:\d+\)",
            await _here.Lab(1, [.. simulate, "--faults=crash.write=3s", "--runs=20", "--env=MISTAKE=ReplyBeforePersist"]));
        Assert.Matches(
            "survives crashes: The answer for key .* when all was quiet",
            await _here.Lab(1, [.. simulate, "--faults=none", "--rate=20", "--runs=3", "--env=MISTAKE=LocalJournal"]));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_that_cannot_start_is_undecided()
    {
        _here.Write("Broken/Broken.csproj", """
            <Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>
            """);
        _here.Write("Broken/Program.cs", """throw new System.Exception("The licence has expired.");""");

        Assert.Contains("expired", await _here.Lab(3, "describe", "Broken"), StringComparison.Ordinal);
    }

    public void Dispose() => _here.Dispose();
}
