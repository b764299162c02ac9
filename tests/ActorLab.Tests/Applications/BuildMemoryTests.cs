using System.Text.Json.Nodes;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications;

/// <summary>A folder <c>shop</c> with two projects, of which <c>web</c> refers to <c>core</c>. It was built a minute ago.</summary>
[Collection(nameof(BuildMemoryTests))]
[CollectionDefinition(nameof(BuildMemoryTests), DisableParallelization = true)] // the variables of this process count
public sealed class BuildMemoryTests : IDisposable
{
    private const string Project = "shop/web/Web.csproj", Library = "shop/web/bin/Web.dll", Assets = "shop/web/obj/project.assets.json";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    public BuildMemoryTests()
    {
        Write(Project, "<ProjectReference Include='../core/Core.csproj' />");
        Write("shop/core/Core.csproj");
        Write("shop/core/Basket.cs");
        Write(Library);
        Write(Assets, $$"""
            {
              "libraries": { "Core/1.0.0": { "msbuildProject": "../core/Core.csproj" } },
              "project": { "restore": { "projectPath": {{JsonValue.Create(PathOf(Project)).ToJsonString()}} } }
            }
            """);
    }

    [Theory]
    [InlineData("shop/web/lab-tests/report.html")]
    [InlineData("shop/web/obj/cache")]
    [InlineData("shop/run.log")]
    [InlineData("notes.txt")]
    public void A_build_stands_while_only_other_files_change(string other)
    {
        Remember();
        Write(other);
        Assert.Equal(PathOf(Library), Memory().Recall());
    }

    [Theory]
    [InlineData("shop/core/Basket.cs")]
    [InlineData("shop/web/New.cs")]
    [InlineData("shop/protos/basket.proto")]
    [InlineData("Directory.Build.props")]
    [InlineData("NuGet.Config")]
    [InlineData(Library)]
    public void A_changed_or_new_file_asks_for_a_build(string file)
    {
        Remember();
        Write(file, "changed");
        Assert.Null(Memory().Recall());
    }

    [Fact]
    public void So_does_a_deleted_file()
    {
        Remember();
        File.Delete(PathOf("shop/core/Basket.cs"));
        Assert.Null(Memory().Recall());
    }

    [Theory]
    [InlineData(-60, true)]
    [InlineData(1, false)]
    public void A_source_that_is_restored_with_its_old_date_is_noticed(int minutes, bool isBackdated)
    {
        Remember();
        Assert.False(Memory().HasBackdatedSource());
        File.SetLastWriteTimeUtc(PathOf("shop/core/Basket.cs"), DateTime.UtcNow.AddMinutes(minutes));
        Assert.Equal(isBackdated, Memory().HasBackdatedSource());
    }

    [Fact]
    public void Another_variable_or_another_lab_asks_for_a_build()
    {
        Remember();
        Assert.Null(Memory("another lab").Recall());
        Environment.SetEnvironmentVariable(nameof(BuildMemoryTests), "1.5.71");
        var recalled = Memory().Recall();
        Environment.SetEnvironmentVariable(nameof(BuildMemoryTests), null);
        Assert.Null(recalled);
    }

    [Fact]
    public void A_file_that_is_saved_during_the_build_asks_for_another()
    {
        var memory = Memory();
        File.WriteAllText(PathOf("shop/core/Basket.cs"), "saved now");
        memory.Remember(PathOf(Library), PathOf(Assets));
        Assert.Null(Memory().Recall());
    }

    [Theory]
    [InlineData("shop/core/Core.csproj", @"<Compile Include='..\..\shared\*.cs' />")]
    [InlineData("shop/web/bin/Web.deps.json", """{ "libraries": { "Vendor/1.0.0": { "type": "reference" } } }""")]
    public void A_build_that_reads_from_elsewhere_is_always_repeated(string file, string text)
    {
        Write(file, text);
        Remember();
        Assert.Null(Memory().Recall());
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{}")]
    public void A_damaged_memory_asks_for_a_build(string text)
    {
        Remember();
        File.WriteAllText(Assert.Single(Directory.GetFiles(PathOf("cache"))), text);
        Assert.False(Memory().HasBackdatedSource());
        Assert.Null(Memory().Recall());
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private BuildMemory Memory(string recipe = "") => new(PathOf(Project), recipe, PathOf("cache"));

    private void Remember() => Memory().Remember(PathOf(Library), PathOf(Assets));

    private string PathOf(string file) => Path.GetFullPath(file, _folder.FullName);

    private void Write(string file, string text = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file))!);
        File.WriteAllText(PathOf(file), text);
        File.SetLastWriteTimeUtc(PathOf(file), DateTime.UtcNow.AddMinutes(-1));
    }
}
