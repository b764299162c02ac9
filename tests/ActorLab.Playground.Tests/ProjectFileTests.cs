using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>The expected values are those that MSBuild gives for the same files.</summary>
public sealed class ProjectFileTests
{
    private const string Add = "<DefineConstants>$(DefineConstants);X</DefineConstants>";

    [Theory]
    [InlineData("'$(Configuration)' == 'Release'", false)]
    [InlineData(" '$(Configuration)|$(Platform)' == 'debug|AnyCPU' ", true)]
    [InlineData("$(Unset) != '' or !('$(OutputType)' == 'Library' And true)", true)]
    [InlineData("Exists('app.conf') and !Exists('$(MSBuildThisFileDirectory)none.conf')", true)]
    [InlineData("$(TargetFramework.StartsWith('net4'))", false)]
    [InlineData("'$(MSBuildProjectName.EndsWith(`pp`))' == 'true'", true)]
    [InlineData("10 &gt; 9", true)]
    public void A_condition_decides_whether_a_symbol_is_defined(string condition, bool holds)
    {
        var project = Read($"""<PropertyGroup Condition="{condition}">{Add}</PropertyGroup>""");

        Assert.Equal(holds, project.Symbols.Contains("X"));
        Assert.Empty(project.Warnings);
    }

    [Theory]
    [InlineData("", "TRACE DEBUG NET NET10_0 NET8_0_OR_GREATER", "NET11_0 NET11_0_OR_GREATER")]
    [InlineData("<DefineConstants>A;B</DefineConstants>", "A B DEBUG", "TRACE")]
    [InlineData("<Configuration>Release</Configuration>", "RELEASE", "DEBUG")]
    [InlineData("<TargetFramework>netstandard2.0</TargetFramework>", "NETSTANDARD NETSTANDARD2_0", "NET NETCOREAPP")]
    [InlineData("<TargetFramework /><TargetFrameworks>net8.0;net472</TargetFrameworks>", "NET8_0", "NETFRAMEWORK")]
    public void The_SDK_adds_the_symbols_of_the_configuration_and_the_framework(string properties, string defined, string undefined)
    {
        var symbols = Read($"<PropertyGroup>{properties}</PropertyGroup>").Symbols;

        Assert.Empty(defined.Split(' ').Except(symbols));
        Assert.Empty(undefined.Split(' ').Intersect(symbols));
    }

    [Fact]
    public void Shared_files_come_before_and_after_the_project_and_the_first_knows_no_configuration()
    {
        var project = Read(
            """
            <Choose>
              <When Condition="$(Audits) == 'yes'">
                <PropertyGroup><DefineConstants>$(DefineConstants);WHEN</DefineConstants></PropertyGroup>
              </When>
              <Otherwise><PropertyGroup><DefineConstants>OTHERWISE</DefineConstants></PropertyGroup></Otherwise>
            </Choose>
            """,
            ("Directory.Build.props", """
                <Project><PropertyGroup>
                  <Audits>yes</Audits><CheckForOverflowUnderflow>true</CheckForOverflowUnderflow><DefineConstants>TOP</DefineConstants>
                </PropertyGroup></Project>
                """),
            ("App/Directory.Build.props", $"""
                <Project>
                  <Import Project="$([MSBuild]::GetPathOfFileAbove('Directory.Build.props', '$(MSBuildThisFileDirectory)../'))" />
                  <PropertyGroup Condition="'$(Configuration)' == 'Debug'">{Add}</PropertyGroup>
                </Project>
                """),
            ("Directory.Build.targets",
                "<Project><PropertyGroup><DefineConstants>$(DefineConstants);LAST</DefineConstants></PropertyGroup></Project>"));

        Assert.Equal(["TOP", "TRACE", "WHEN", "LAST", "DEBUG"], project.Symbols.Take(5));
        Assert.True(project.ChecksOverflow);
        Assert.Empty(project.Warnings);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("""<None Update="*.conf" CopyToOutputDirectory="Always" />""", "app.conf")]
    [InlineData("""<None Update="app.conf" CopyToOutputDirectory="Always" Condition="$(Configuration) == Release" />""", "")]
    [InlineData("""<None Update="**" CopyToOutputDirectory="Always" /><None Remove="*.conf" />""", "appsettings.json")]
    [InlineData("""<Content Include="..\hocon\a.hocon"><CopyToOutputDirectory>Always</CopyToOutputDirectory></Content>""", "a.hocon")]
    [InlineData("""<None Include="../hocon/**" LinkBase="in" CopyToOutputDirectory="Always" />""", "in/a.hocon")]
    [InlineData("""<None Include="../hocon/*" Link="x\%(Filename).conf" CopyToOutputDirectory="Always" />""", "x/a.conf")]
    public void Only_files_that_ask_for_it_are_copied(string items, string copied) =>
        Assert.Equal(copied, string.Join(' ', Read($"<ItemGroup>{items}</ItemGroup>", ("hocon/a.hocon", "")).Copied.Keys));

    [Fact]
    public void A_worker_copies_its_JSON_files() => Assert.Equal(
        ["appsettings.json"], Read("", ("App/App.csproj", """<Project Sdk="Microsoft.NET.Sdk.Worker" />""")).Copied.Keys);

    [Theory]
    [InlineData($"""<PropertyGroup Condition="$([MSBuild]::IsOSPlatform('Linux'))">{Add}</PropertyGroup>""", "IsOSPlatform('Linux')")]
    [InlineData("<PropertyGroup><A>$(B.ToUpper())</A><DefineConstants>$(A)</DefineConstants></PropertyGroup>", "$(B.ToUpper())")]
    [InlineData("""<ItemGroup Condition="HasTrailingSlash('a')"><Compile Remove="*.cs" /></ItemGroup>""", "HasTrailingSlash")]
    [InlineData("""<Import Project="..\..\common.props" />""", "common.props”, which is not among these files")]
    [InlineData("""<Target Name="Fill" AfterTargets="Build"><Copy SourceFiles="a" DestinationFolder="b" /></Target>""", "target “Fill”")]
    public void What_cannot_be_evaluated_is_named_at_its_line(string part, string named)
    {
        var warning = Assert.Single(Read(part).Warnings);

        Assert.Equal(("App/App.csproj", 3, true), (warning.File, warning.Line, warning.IsWarning));
        Assert.Contains(named, warning.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_does_not_concern_the_program_is_not_named() => Assert.Empty(Read("""
        <PropertyGroup><Copyright>$([System.DateTime]::Now.Year)</Copyright></PropertyGroup>
        <Import Project="local.props" Condition="Exists('local.props')" />
        <Import Project="$(MSBuildToolsPath)\Microsoft.CSharp.targets" />
        """).Warnings);

    [Fact]
    public void A_property_that_doubles_again_and_again_is_refused() => Assert.Throws<BadInput>(() =>
        Read($"<PropertyGroup><A>a</A>{string.Concat(Enumerable.Repeat("<A>$(A)$(A)</A>", 40))}</PropertyGroup>"));

    [Theory]
    [InlineData("--name O'Brien  it's", "--name|O'Brien|it's")]
    [InlineData("""--in="a b" "" C:\data\ "C:\my data\\" """, """--in=a b||C:\data\|C:\my data\""")]
    [InlineData("""\"a "b \" c" "d""e" "open end""", """ "a|b " c|d"e|open end""")]
    public void Launch_arguments_are_split_as_for_a_process(string line, string words) =>
        Assert.Equal(words.TrimStart().Split('|'), LaunchArguments.Split(line));

    private static ProgramProject Read(string body, params (string Path, string Text)[] more)
    {
        var files = new Dictionary<string, string>
        {
            ["App/App.csproj"] = $"""
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net10.0</TargetFramework></PropertyGroup>
                  {body}
                </Project>
                """,
            ["App/Program.cs"] = "",
            ["App/app.conf"] = "",
            ["App/appsettings.json"] = "{}",
        };
        foreach (var (path, text) in more)
        {
            files[path] = text;
        }

        return Assert.Single(ProgramLayout.Of(files));
    }
}
