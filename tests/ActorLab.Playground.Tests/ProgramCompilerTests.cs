using ActorLab.Console;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class ProgramCompilerTests
{
    private const string Hello = """System.Console.WriteLine("Hello");""";
    private const string OwnPalette = "using Petabridge.Cmd.Host;\n_ = new CommandDefinitionBuilder();";
    private const string Local = "dotnet run --project App.csproj";

    [Theory]
    [InlineData("Dapper", "using Dapper;\n" + Hello, "Line 4 of App.csproj needs Dapper,", "dotnet run --project App.csproj")]
    [InlineData("Npgsql", "using Npgsql;\n_ = \"provider = cluster\";", "Line 4 of App.csproj needs Npgsql,", "lab up --app App.csproj")]
    [InlineData("Npgsql", "using Akka.Cluster;\nusing Npgsql;\n" + Hello, "Line 4 of App.csproj needs Npgsql,", Local)]
    [InlineData("Akka", Hello + "\npartial class Context : System.Text.Json.Serialization.JsonSerializerContext;",
        "Line 2 of Program.cs needs the source generator of [JsonSerializable],", Local)]
    [InlineData("Petabridge.Cmd.Host", OwnPalette, "Line 4 of App.csproj needs Petabridge.Cmd.Host,", Local)]
    [InlineData("Akka", "\nMicrosoft.AspNetCore.Builder.WebApplication.CreateBuilder().Services.AddSignalR();",
        "Line 2 of Program.cs needs the part of ASP.NET Core with AddSignalR,", Local)]
    public void What_the_tab_lacks_gets_one_sentence_with_a_command(string package, string source, string start, string command)
    {
        var (code, mistakes) = Compile(("App.csproj", ProjectWith(package)), ("Program.cs", source));

        Assert.Null(code);
        Assert.Equal($"{start} which the tab does not have: {command} runs the program on processes.", Assert.Single(mistakes).Text);
    }

    [Fact]
    public void A_package_that_the_code_does_not_call_is_not_missed()
    {
        var (code, mistakes) = Compile(("App.csproj", ProjectWith("Npgsql")), ("Program.cs", Hello));

        Assert.NotNull(code);
        Assert.Empty(mistakes);
    }

    [Theory]
    [InlineData("using Akka.Acter;\n" + Hello)]
    [InlineData("System.Console.WriteLine(missing);")]
    public void A_slip_is_not_blamed_on_a_package(string source)
    {
        var mistake = Assert.Single(Compile(("App.csproj", ProjectWith("Npgsql")), ("Program.cs", source)).Mistakes);

        Assert.Equal(("Program.cs", 1), (mistake.File, mistake.Line));
        Assert.DoesNotContain("the tab", mistake.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("using Akka.IO;\n_ = new Tcp.Bind(null, null);", "Tcp.Bind")]
    [InlineData("// TcpClient\nusing var client = new HttpClient();", "HttpClient")]
    public void Sockets_get_a_warning_and_the_rest_runs(string source, string use)
    {
        var (code, mistakes) = Compile(("Program.cs", source));

        Assert.NotNull(code);
        Assert.True(Assert.Single(mistakes).IsWarning);
        Assert.StartsWith($"Line 2 of Program.cs needs a real network for {use},", mistakes[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("using Akka.Bootstrap.Docker;\n_ = Akka.Configuration.Config.Empty.BootstrapFromDocker();", "Akka.Bootstrap.Docker")]
    [InlineData("using Petabridge.Cmd.Host;\nPetabridgeCmd.Get(null).Start();", "Petabridge.Cmd")]
    [InlineData("using Petabridge.Cmd.Host;\ndefault(Akka.Hosting.AkkaConfigurationBuilder).AddPetabridgeCmd(_ => { });", "Petabridge.Cmd")]
    public void A_package_whose_job_the_page_does_is_replaced_with_a_warning(string source, string package)
    {
        var (code, mistakes) = Compile(("Program.cs", $"\n{source}"));

        Assert.NotNull(code);
        Assert.Equal(("Program.cs", 2, true), (Assert.Single(mistakes).File, mistakes[0].Line, mistakes[0].IsWarning));
        Assert.StartsWith($"The lab replaces {package}:", mistakes[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("<TargetFramework>net8.0</TargetFramework>", false)]
    public void A_project_that_was_dropped_without_its_shared_settings_gets_the_usual_usings(string framework, bool compiles)
    {
        var project = ProjectWith("Akka").Replace("<OutputType>", $"{framework}<OutputType>");

        Assert.Equal(compiles, Compile(("App.csproj", project), ("Program.cs", "Console.WriteLine();")).Code is not null);
    }

    [Fact]
    public void A_program_runs_without_a_description_that_does_not_compile()
    {
        var (code, mistakes) = Compile(
            ("App/App.csproj", ProjectWith("Akka")), ("App/Program.cs", Hello),
            ("Test.cs", "#:project App/App.csproj\nclass T : Nothing;"));

        Assert.NotNull(code);
        Assert.Contains("runs without its clients and checks", mistakes[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Projects_are_built_after_those_that_they_refer_to_and_tests_are_left_out()
    {
        var projects = ProgramLayout.Of(new()
        {
            ["Directory.Build.props"] = "<Project><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>",
            ["App/App.csproj"] = ProjectWith("Akka")
                .Replace("PackageReference Include=\"Akka\"", @"ProjectReference Include='..\lib\Lib.csproj'"),
            ["App/Program.cs"] = Hello,
            ["Lib/Lib.csproj"] = """<Project Sdk="Microsoft.NET.Sdk" />""",
            ["Lib/Messages.cs"] = "",
            ["Tests/Tests.csproj"] = ProjectWith("xunit"),
            ["Tests/ClusterAppTests.cs"] = "class ClusterAppTests;",
        });

        Assert.Equal(["Lib/Messages.cs", "App/Program.cs"], projects.Select(project => Assert.Single(project.Sources)));
        Assert.All(projects, project => Assert.Contains("System.Linq", project.Usings));
    }

    [Theory]
    [InlineData("<Project", "App.csproj is not valid XML")]
    [InlineData("""<!DOCTYPE p [<!ENTITY e SYSTEM "Program.cs">]><Project>&e;</Project>""", "App.csproj is not valid XML")]
    [InlineData("""<Project Sdk="Microsoft.NET.Sdk" />""", "None of these files is a program")]
    [InlineData("""<Project Sdk="Microsoft.NET.Sdk.Worker"><ItemGroup><ProjectReference Include="App.csproj" /></ItemGroup></Project>""",
        "in a circle")]
    public void A_project_file_that_cannot_be_used_is_refused(string project, string sentence) => Assert.Contains(
        sentence, Assert.Throws<BadInput>(() => Compile(("App.csproj", project), ("Program.cs", Hello))).Message, StringComparison.Ordinal);

    private static string ProjectWith(string package) => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup><OutputType>Exe</OutputType></PropertyGroup>
          <ItemGroup>
            <PackageReference Include="{package}" />
          </ItemGroup>
        </Project>
        """;

    private static (Compiled? Code, List<Mistake> Mistakes) Compile(params (string Path, string Text)[] files) =>
        new ProgramCompiler(new CompilerInputs(BuiltSite.Inputs.Read), BuiltSite.Inputs.Read)
            .Compile(files.ToDictionary(file => file.Path, file => file.Text));
}
