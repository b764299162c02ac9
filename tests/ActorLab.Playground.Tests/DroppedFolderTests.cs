using ActorLab.Console;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>Folders with several projects, and projects that need what the tab lacks.</summary>
public sealed class DroppedFolderTests
{
    private const string Hello = """System.Console.WriteLine("Hello");""";
    private const string Dapper = """<PackageReference Include="Dapper" />""";
    private const string OldAkka = """<PackageReference Include="Akka.Cluster" Version="1.4.39" />""";

    private readonly Dictionary<string, string> _files = [];

    [Fact]
    public void Only_the_programs_that_cannot_run_are_left_out()
    {
        AddProject("Orders", Hello);
        AddProject("Reports", "_ = new Rows();", """<ProjectReference Include="../Data/Data.csproj" />""");
        AddProject("Data", "using Dapper; public class Rows;", Dapper, "Library");

        var (code, mistakes) = Compile();

        Assert.Single(code!.Assemblies);
        Assert.True(Assert.Single(mistakes).IsWarning);
        Assert.Equal(
            "Reports is left out. Line 3 of Data/Data.csproj needs Dapper, which the tab does not have: "
            + "dotnet run --project Reports/Reports.csproj runs the program on processes.",
            mistakes[0].Text);
    }

    [Fact]
    public void A_program_with_a_slip_stops_all_until_the_reader_chooses_another()
    {
        AddProject("Orders", Hello);
        AddProject("Reports", "return missing;");
        Assert.Null(Compile().Code);

        Choose("Orders");

        Assert.Single(Compile().Code!.Assemblies);
    }

    [Fact]
    public void The_limit_counts_only_the_projects_that_are_needed()
    {
        foreach (var number in Enumerable.Range(1, 13))
        {
            AddProject($"Sample{number}", Hello);
        }

        Assert.Contains("at most 12 projects", Assert.Throws<BadInput>(() => Compile()).Message, StringComparison.Ordinal);

        Choose("Sample7");

        Assert.Equal("Sample7", Assert.Single(ProgramLayout.Of(_files)).Name);
        Assert.Equal(13, ProgramLayout.ChoicesIn(_files).Count);
    }

    [Fact]
    public void Tests_of_the_old_form_are_not_compiled()
    {
        AddProject("Orders", Hello);
        _files["Checks/Checks.csproj"] = """
            <Project ToolsVersion="4.0" xmlns="http://schemas.microsoft.com/developer/msbuild/2003">
              <ItemGroup><Reference Include="nunit.framework" /><Compile Include="Checks.cs" /></ItemGroup>
            </Project>
            """;
        _files["Checks/Checks.cs"] = "using NUnit.Framework;";

        var (code, mistakes) = Compile();

        Assert.Single(code!.Assemblies);
        Assert.Empty(mistakes);
    }

    [Theory]
    [InlineData("My Shop", "", "", "dotnet run --project \"My Shop/My Shop.csproj\" runs")]
    [InlineData("Shop", "<TargetFrameworks>net48;net9.0</TargetFrameworks>", "", "Shop/Shop.csproj --framework net9.0 runs")]
    [InlineData("Shop", "", "// provider = cluster", "lab up --app Shop/Shop.csproj runs")]
    public void The_suggested_command_fits_the_program(string name, string properties, string source, string command)
    {
        AddProject(name, $"using Dapper; {Hello}{source}", $"{Dapper}</ItemGroup><PropertyGroup>{properties}</PropertyGroup><ItemGroup>");
        _files["README.md"] = "Another sample calls WithClustering.";

        var mistake = Assert.Single(Compile().Mistakes);

        Assert.Contains(command, mistake.Text, StringComparison.Ordinal);
        Assert.True(mistake.IsOfTab);
    }

    [Theory]
    [InlineData("Figgle", "_ = Figgle.FiggleFonts.Standard;")]
    [InlineData("Colorful.Console", "Colorful.Console.WriteLine();")]
    [InlineData("System.Reactive", "_ = System.Reactive.Unit.Default;")]
    public void A_package_is_missed_without_a_using_directive_too(string package, string source)
    {
        AddProject("Shop", source, $"""<PackageReference Include="{package}" />""");

        Assert.StartsWith($"Line 3 of Shop/Shop.csproj needs {package},", Assert.Single(Compile().Mistakes).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("try { } catch (System.Net.WebException) { }")]
    [InlineData("using System.Web; HttpUtility.UrlEncode(\"a b\");")]
    [InlineData("_ = new System.Net.Mail.MailAddress(\"ann@example.com\"); _ = typeof(System.Transactions.TransactionScope);")]
    public void A_rarely_used_part_of_DotNet_compiles(string source)
    {
        _files["Program.cs"] = source;

        Assert.Empty(Compile().Mistakes);
    }

    [Theory]
    [InlineData("class A { void M(object m) => m.Match().With<int>(_ => { }); }", "Match().With<T>(): use a switch", "")]
    [InlineData("class A : TypedActor, IHandle<int>;", "TypedActor with IHandle<T>: derive from ReceiveActor", "class A : ReceiveActor;")]
    [InlineData("using Akka.DI.Core;", "Akka.DI: use",
        "object P(ActorSystem s) => Akka.DependencyInjection.DependencyResolver.For(s).Props<ReceiveActor>();")]
    [InlineData("void M(ActorSystem s) => s.Shutdown();", "Shutdown: call Terminate", "void M(ActorSystem s) => s.Terminate();")]
    [InlineData("void M(ActorSystem s) => s.AwaitTermination();", "await WhenTerminated", "object M(ActorSystem s) => s.WhenTerminated;")]
    [InlineData("void M(ActorSystem s) => s.Log.Info(\"a\");", "“using Akka.Event;”",
        "using Akka.Event; void M(ActorSystem s) => s.Log.Info(\"a\");")]
    [InlineData("using Akka.Persistence; class A : PersistentView;", "Akka.Persistence.Query", "using Akka.Persistence.Query;")]
    [InlineData("_ = Akka.Routing.RouterConfig.NoRouter;", "use NoRouter.Instance", "_ = Akka.Routing.NoRouter.Instance;")]
    [InlineData("using Akka.Streams.Util; Option<int> a;", "“using Akka.Util;”", "using Akka.Util; Option<int> a;")]
    [InlineData("abstract class A : Akka.Cluster.Sharding.IMessageExtractor;", "also needs ShardId(string entityId, object messageHint)",
        "")]
    public void A_call_of_an_older_Akka_is_named_with_its_replacement(string old, string advice, string replacement)
    {
        AddProject("Shop", $"using Akka.Actor; {old}", OldAkka);
        _files["Shop/Main.cs"] = "class Start { static void Main() { } } // provider = cluster";

        var mistakes = Compile().Mistakes;

        Assert.Matches(
            @"^Line 3 of Shop/Shop.csproj asks for Akka.Cluster 1.4.39, and the tab has only 1\.5\.\d+: dotnet run ", mistakes[0].Text);
        Assert.Contains(mistakes, mistake => mistake.File == "Shop/Code.cs" && mistake.Text.Contains(advice, StringComparison.Ordinal));

        _files["Shop/Code.cs"] = $"using Akka.Actor; {replacement}";
        Assert.Empty(Compile().Mistakes);
    }

    [Fact]
    public void Another_error_on_an_older_Akka_comes_with_both_versions()
    {
        AddProject("Shop", "Akka.Actor.NameAndUid name;", """<PackageReference Include="Akka" />""");
        _files["Directory.Packages.props"] = """
            <Project>
              <PropertyGroup><AkkaVersion>1.4.20</AkkaVersion></PropertyGroup>
              <ItemGroup><PackageVersion Include="Akka" Version="$(AkkaVersion)" /></ItemGroup>
            </Project>
            """;

        Assert.Contains(Compile().Mistakes, mistake => mistake.Text.Contains("asks for Akka 1.4.20", StringComparison.Ordinal));
    }

    private void AddProject(string name, string source, string items = "", string type = "Exe")
    {
        _files[$"{name}/Code.cs"] = source;
        _files[$"{name}/{name}.csproj"] = $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><OutputType>{type}</OutputType></PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """;
    }

    private void Choose(string name) => _files["Playground.slnLaunch"] = $$"""[{ "Projects": [{ "Path": "{{name}}/{{name}}.csproj" }] }]""";

    private (Compiled? Code, List<Mistake> Mistakes) Compile() =>
        new ProgramCompiler(new CompilerInputs(BuiltSite.Inputs.Read), BuiltSite.Inputs.Read).Compile(_files);
}
