using System.IO.Compression;
using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>What the compiler tells the editor about a file. A <c>§</c> in a source marks the place that is asked about.</summary>
[Trait("Tier", "CI")]
public sealed class EditorTests
{
    private static readonly EditorRequests Editor = new(Read);

    [Theory]
    [InlineData("Missing();", "CS0103")]
    [InlineData("int unused;", "CS0168")]
    [InlineData("string name = null; Sender.Tell(name);", "CS8600")]
    public void The_compiler_reports_errors_and_warnings_at_their_line(string statement, string id)
    {
        var mistake = Ask("diagnose", InActor(statement)).List("mistakes")[0]!;

        Assert.Equal((id, 10, id != "CS0103"), (mistake.Text("id"), mistake.Count("line")!.Value, mistake.Flag("isWarning")));
    }

    [Theory]
    [InlineData("enable", 1)]
    [InlineData("disable", 0)]
    public void Nullable_warnings_follow_the_project(string nullable, int count)
    {
        var project = $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><OutputType>Exe</OutputType><Nullable>{nullable}</Nullable></PropertyGroup>
            </Project>
            """;

        var answer = Ask("diagnose", "string name = null; System.Console.Write(name);", ("App.csproj", project));

        Assert.Equal(count, answer.List("mistakes").Count);
    }

    [Theory]
    [InlineData("_ = new Greeter();", "AK1000")]
    [InlineData("ReceiveAsync<int>(async _ => await Self.GracefulStop(TimeSpan.Zero));", "AK1002")]
    [InlineData("Context.System.Scheduler.ScheduleTellOnce(TimeSpan.Zero, Self, 1, Self);", "AK1004")]
    public void Akkas_analyzers_warn_unless_a_pragma_turns_them_off(string statement, string id)
    {
        var warning = Assert.Single(Ask("analyze", InActor(statement)).List("mistakes"))!;

        Assert.Equal((id, 10, true), (warning.Text("id"), warning.Count("line")!.Value, warning.Flag("isWarning")));
        Assert.Empty(Ask("analyze", $"#pragma warning disable {id}\n{InActor(statement)}").List("mistakes"));
    }

    [Fact]
    public void An_unknown_namespace_may_be_a_missing_library_and_an_unknown_name_is_not()
    {
        Assert.True(Ask("diagnose", $"using Microsoft.EntityFrameworkCore;\n{InActor("")}").Flag("mayLackLibrary"));
        Assert.False(Ask("diagnose", InActor("Missing();")).Flag("mayLackLibrary"));
    }

    [Theory]
    [InlineData("§Rec", "Receive _count Props foreach", "Tell")]
    [InlineData("Self.§", "Tell Path GracefulStop", "Receive foreach")]
    [InlineData("Self.§\nvar next = 1;", "Tell", "Receive")]
    [InlineData("Self?.Path.§Na", "Name", "Tell")]
    [InlineData("PoisonPill.§", "Instance", "GetHashCode")]
    [InlineData("Akka.§", "Actor", "Props")]
    [InlineData("base.§", "PreStart", "_count")]
    [InlineData("Receive<Greet>(greet => greet.§);", "Who", "Tell")]
    [InlineData("_ = new Greet(\"\") with { §W };", "Who", "Receive")]
    [InlineData("// §Rec", "", "Receive")]
    [InlineData("Self.Tell(\"a §Rec\");", "", "Receive")]
    [InlineData("var §rec", "", "Receive")]
    public void Completion_offers_what_can_stand_there(string statement, string offered, string notOffered)
    {
        var names = NamesIn(Ask("complete", InActor(statement)));

        Assert.Empty(offered.Split(' ', StringSplitOptions.RemoveEmptyEntries).Except(names));
        Assert.Empty(notOffered.Split(' ').Intersect(names));
    }

    [Fact]
    public void A_using_directive_offers_the_libraries_that_are_not_open_yet() =>
        Assert.Contains("Streams", NamesIn(Ask("complete", $"using Akka.§;\n{InActor("")}")));

    [Fact]
    public void Hover_gives_the_overloads_and_the_id_of_a_summary_that_the_site_has()
    {
        var meaning = Ask("hover", InActor("§Receive<Greet>(greet => { });"));

        Assert.StartsWith("void ReceiveActor.Receive<Greet>(Action<Greet> handler", meaning.List("signatures").Texts("")[0]);
        Assert.True(meaning.Count("count") > 1);
        var pack = BuiltSite.Read($"editor/summaries/{meaning.Text("assembly")}.pack");
        using var summaries = new GZipStream(new MemoryStream(pack), CompressionMode.Decompress);
        Assert.Contains("Registers a handler", JsonNode.Parse(summaries)!.Text(meaning.Text("id")));
    }

    [Fact]
    public void Hover_gives_the_readers_own_summary() =>
        Assert.Equal("Asks a Greeter to say hello.", Ask("hover", InActor("Receive<§Greet>(greet => { });")).Text("summary"));

    [Theory]
    [InlineData("classic", "raft.json")]
    [InlineData("own", "own.json")]
    public void The_labs_own_algorithms_have_no_mistakes(string kind, string sources)
    {
        var files = BuiltSite.Json($"sources/{sources}").AsObject().Where(file => file.Key.EndsWith(".cs", StringComparison.Ordinal))
            .ToDictionary(file => file.Key, file => $"{file.Value}");

        Assert.All(files.Keys, path => Assert.Empty(AnswerTo(RequestOf("diagnose", kind, files, path)).List("mistakes")));
    }

    private static string InActor(string statement) => $$"""
        using Akka.Actor;
        ActorSystem.Create("hello").ActorOf<Greeter>();
        /// <summary>Asks a <see cref="Greeter"/> to say hello.</summary>
        record Greet(string Who);
        class Greeter : ReceiveActor
        {
            private readonly int _count = 1;
            public Greeter()
            {
                {{statement}}
            }
        }
        """;

    private static string[] NamesIn(JsonNode answer) => [.. answer.Object("names").SelectMany(kind => $"{kind.Value}".Split(' '))];

    private static JsonObject Ask(string action, string source, params (string Path, string Text)[] others)
    {
        var before = source.Split('§')[0].Split('\n');
        var files = others.Append((Path: "Program.cs", Text: source.Replace("§", ""))).ToDictionary();
        var request = RequestOf(action, "program", files, "Program.cs");
        request["line"] = before.Length;
        request["column"] = before[^1].Length + 1;
        return AnswerTo(request);
    }

    private static JsonObject AnswerTo(JsonObject request) => Editor.Answer((EditorRequest)Requests.Read(request));

    private static JsonObject RequestOf(string action, string kind, Dictionary<string, string> files, string path) => new()
    {
        ["do"] = action,
        ["kind"] = kind,
        ["files"] = new JsonObject(files.Select(file => KeyValuePair.Create(file.Key, (JsonNode?)file.Value))),
        ["file"] = path,
    };

    private static byte[] Read(string name) =>
        name == AkkaAnalyzers.AssemblyName ? BuiltSite.Inputs.Read(name) : File.ReadAllBytes(Assembly.Load(name).Location);
}
