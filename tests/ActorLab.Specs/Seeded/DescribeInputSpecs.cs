using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>
/// Each kind of input that <c>lab describe</c> claims to read, from the command line to a description that compiles. The tests of its
/// readers stop before the programs are tried, so they cannot see a reading that the later steps fail on.
/// </summary>
[Trait("Tier", "CI")]
public sealed class DescribeInputSpecs : IDisposable
{
    private const string Hello = """
        var app = WebApplication.Create(args);
        app.MapGet("/hello", () => "hello");
        app.Run();
        """;

    private readonly Workplace _here = new();

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_folder_with_an_AppHost_that_has_Redis()
    {
        WriteProgram("repo/Api", Hello);
        _here.Write("repo/Api/Properties/launchSettings.json", """
            {"profiles": {
              "first": {"commandName": "Project", "environmentVariables": {"COLOUR": "red"}},
              "second": {"commandName": "Project", "environmentVariables": {"COLOUR": "green"}}}}
            """);
        _here.Write("repo/Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/13.0.0" />""");
        _here.Write("repo/Host/AppHost.cs", """
            const string Cache = "basket";
            var builder = DistributedApplication.CreateBuilder(args);
            var store = builder.AddRedis(Cache);
            var back = builder.AddProject<Projects.Api>("back").WithEnvironment("SIDE", "rear").WithReplicas(2).WithArgs("--fast");
            builder.AddProject<Projects.Api>("front", launchProfileName: "second").WithReference(store).WithReference(back);
            """);

        await Describes(
            ["repo"], @"Nodes\(""Api"", 2\)", "\"--fast\"", "\"SIDE\", \"rear\"", "\"COLOUR\", \"green\"", @"__basket"", Redis\(\)",
            "services__back__http__0\", \"http://n", "GET /hello");
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task An_AppHost_in_one_file_with_PostgreSQL()
    {
        WriteProgram("Api", Counts, $"""<PackageReference Include="Npgsql" Version="{NpgsqlVersion}" />""");
        _here.Write("init/tables.sql", "create table notes (text text);");
        _here.Write("apphost.cs", """
            #:sdk Aspire.AppHost.Sdk@13.0.0
            var builder = DistributedApplication.CreateBuilder(args);
            var notes = builder.AddPostgres("pg").WithInitFiles("init").AddDatabase("notes");
            builder.AddCSharpApp("api", "Api").WithReference(notes);
            builder.AddCSharpApp("tool", "tool.cs");
            """);

        var output = await Describes(["apphost.cs"], @"Postgres\(""notes""\)", "--sql init/tables.sql", "GET /count");
        Assert.Matches("tool is left out.*dotnet project convert", output);
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_compose_file_with_its_other_files_its_servers_and_a_migration()
    {
        WriteProgram("Api", Counts, $"""<PackageReference Include="Npgsql" Version="{NpgsqlVersion}" />""");
        WriteProgram("Front", Hello);
        WriteProgram("Migrate", "return 0;");
        _here.Write("Dockerfile", """ENTRYPOINT ["dotnet", "Api.dll"]""");
        _here.Write("init/tables.sql", "create table notes (text text);");
        _here.Write("base.yaml", "services: { base: { environment: { LEVEL: '${LEVEL:-3}', MODE: base } } }");
        _here.Write("servers.yaml", """
            services:
              db: { image: "postgres:16", volumes: ["./init:/docker-entrypoint-initdb.d"] }
              cache: { image: "redis:7" }
            """);
        _here.Write("docker-compose.override.yml", "services: { api: { environment: [MODE=override] } }");
        _here.Write("docker-compose.yml", """
            include: [servers.yaml]
            services:
              api:
                extends: { file: base.yaml, service: base }
                build: .
                environment: { ConnectionStrings__notes: "Host=db;Database=notes", ConnectionStrings__cache: "cache:6379" }
                depends_on: { migrate: { condition: service_completed_successfully } }
              front: { image: "registry.example/front:1", command: dotnet Front.dll --fast, environment: { API: "http://api" } }
              migrate: { build: Migrate }
            """);

        var output = await Describes(
            ["docker-compose.yml"], "\"LEVEL\", \"3\"", "\"MODE\", \"override\"", @"Postgres\(""notes""\)", @"Redis\(\)",
            "--sql init/tables.sql", "\"--fast\"", "\"API\", \"http://n1", "GET /count", "GET /hello");
        Assert.Contains("migrate is left out", output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Several_projects_with_a_launch_profile_a_controller_a_page_and_switches()
    {
        WriteProgram("Api", Hello);
        WriteProgram("Site", """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddControllers();
            builder.Services.AddRazorPages();
            var app = builder.Build();
            app.MapControllers();
            app.MapRazorPages();
            if (app.Configuration["MODE"] == "web" && app.Configuration["REGION"] == "north" && args.Contains("extra")) app.Run();

            public class StockController : Microsoft.AspNetCore.Mvc.ControllerBase
            {
                [Microsoft.AspNetCore.Mvc.HttpGet("stock")]
                public int Get() => 1;
            }
            """);
        _here.Write("Site/Pages/About.cshtml", "@page\nAbout us");
        _here.Write("Site/Properties/launchSettings.json", """
            {"profiles": {"site": {"commandName": "Project", "commandLineArgs": "--name=ann", "environmentVariables": {"MODE": "web"}}}}
            """);

        await Describes(
            ["Api/Api.csproj", "Site", "--env", "REGION=north", "--arg=extra"], "\"--name=ann\"", "GET /hello", "GET /stock", "GET /About");
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_that_just_tries_the_ports_of_Redis_and_PostgreSQL()
    {
        var tries = """
            new System.Net.Sockets.TcpClient("localhost", 6379).Dispose();
            """;
        var counts = Counts.Replace("app.Configuration.GetConnectionString(\"notes\")", "\"Host=localhost;Database=notes\"");
        WriteProgram(
            "Api", tries + counts.Replace("app.Run();", "notes.OpenConnection().Dispose(); app.Run();"),
            $"""<PackageReference Include="Npgsql" Version="{NpgsqlVersion}" />""");
        _here.Write("tables.sql", "create table notes (text text);");

        await Describes(["Api", "--sql=tables.sql"], @"Redis\(\)", "--store postgres --sql tables.sql", "GET /count");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_cluster_that_needs_Cluster_Bootstrap_gets_three_nodes() =>
        await Describes([Apps.Source("BootstrapApp")], @"Nodes\S*\((""BootstrapApp"", )?3\)");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_outside_the_cluster_is_left_out()
    {
        WriteProgram("Api", Hello);

        var output = await Describes([Apps.Source("BootstrapApp"), "Api"], "BootstrapApp");
        Assert.Contains("Api is left out, because it is not a member of the cluster", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("(")]
    [InlineData("List<")]
    [InlineData("$\"{")]
    public async Task An_AppHost_that_is_nested_too_deeply_is_refused(string opening)
    {
        _here.Write("apphost.cs", $"""
            #:sdk Aspire.AppHost.Sdk@13.0.0
            var builder = DistributedApplication.CreateBuilder({string.Concat(Enumerable.Repeat(opening, 20_000))}
            """);

        Assert.Contains("nested more than 200 deep", await _here.Lab(2, "describe", "apphost.cs"), StringComparison.Ordinal);
    }

    public void Dispose() => _here.Dispose();

    private static string NpgsqlVersion => typeof(Npgsql.NpgsqlConnection).Assembly.GetName().Version!.ToString(3);

    /// <summary>Its route answers only if the table is there.</summary>
    private static string Counts => """
        var app = WebApplication.Create(args);
        var notes = Npgsql.NpgsqlDataSource.Create(app.Configuration.GetConnectionString("notes")!);
        app.MapGet("/count", () => notes.CreateCommand("select count(*) from notes").ExecuteScalarAsync());
        app.Run();
        """;

    /// <param name="arguments">Those of the command.</param>
    /// <param name="patterns">What the description must have.</param>
    /// <returns>What the command has printed.</returns>
    private async Task<string> Describes(string[] arguments, params string[] patterns)
    {
        var output = await _here.Lab(0, ["describe", .. arguments, "--out=described.cs"]);
        var description = await File.ReadAllTextAsync(Path.Combine(_here.Folder, "described.cs"));
        foreach (var pattern in patterns)
        {
            // A route that is left out is named too, in a comment.
            var wanted = pattern.StartsWith("GET ", StringComparison.Ordinal) ? $"(?m)^ +Operation\\(.*\"[^\"]*{pattern}" : pattern;
            Assert.True(System.Text.RegularExpressions.Regex.IsMatch(description, wanted), $"No {wanted} in:\n{description}\n{output}");
        }

        return output;
    }

    private void WriteProgram(string folder, string code, string items = "")
    {
        _here.Write($"{folder}/Program.cs", code);
        _here.Write($"{folder}/{Path.GetFileName(folder)}.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """);
    }
}
