using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Exhibits;
using ActorLab.Playground;
using ActorLab.Site;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>The playground's engine in this process, asked as its page asks it.</summary>
internal sealed class Page
{
    private static readonly string Holders = Gallery.HoldersOf(ClassicList.All).ToJsonString();

    private readonly Engine _engine = new(name => File.ReadAllBytes(Assembly.Load(name).Location), _ => { });

    public Page() => Use("{}");

    public static AlgorithmSet Algorithms { get; } = new(() => ClassicList.All);

    public JsonNode Frame { get; private set; } = new JsonObject();

    public JsonNode Play => Frame["play"]!;

    public JsonNode Scenario => Frame["scenarios"]![0]!;

    public string? Ending => Play.TextOrNull("ending");

    public List<string> Offers => [.. Play.List("offers").Select(offer => offer!.Text("move"))];

    public List<string> Broken => Verdicts("broken");

    /// <summary>The moves that lead to the moment that is shown.</summary>
    public JsonArray Moves => Play["saved"]!["branches"]![Play.Count("branch")!.Value].Texts("").Take(Play.Count("at")!.Value).ToJson();

    /// <param name="name">Of the scenario.</param>
    /// <param name="more">Other fields of the setup, as JSON.</param>
    public static Page Watch(string name, string more = "{}") => new Page().Open(With(more, ("name", name)));

    /// <inheritdoc cref="Watch" />
    public static Page Steer(string name, string more = "{}") => new Page().Open(With(more, ("name", name), ("steered", true)));

    /// <summary>A run without frames. As in a browser, it knows only its own algorithm.</summary>
    public static ActorLab.Playground.WatchedRun RunOf(JsonNode setup)
    {
        var owners = Algorithms.All.Where(algorithm => algorithm.Families.Any(family => family.Name == setup.Text("name")));
        return ActorLab.Playground.WatchedRun.Of(new(() => [.. owners]), Setup.Read(setup));
    }

    public static JsonObject With(string json, params (string Name, JsonNode? Value)[] fields)
    {
        var all = JsonNode.Parse(json)!.AsObject();
        foreach (var (name, value) in fields)
        {
            all[name] = value?.DeepClone();
        }

        return all;
    }

    public List<string> Verdicts(string standing) =>
        [.. Scenario.List("verdicts").Where(verdict => verdict!.Text("verdict") == standing).Select(verdict => verdict!.Text("name"))];

    public JsonNode Use(string code) =>
        Succeeded(JsonNode.Parse(_engine.Ask(With(code, ("do", "use"), ("holders", JsonNode.Parse(Holders))).ToJsonString()))!);

    public Page Open(JsonNode setup) => Do("open", ("saved", With("{}", ("setup", setup))));

    /// <summary>Makes a request whose answer is a frame.</summary>
    public Page Do(string what, params (string Name, JsonNode? Value)[] fields)
    {
        Frame = Succeeded(Ask(what, fields));
        return this;
    }

    public Page Type(string line) => Do("command", ("line", line));

    /// <summary>Steps until a condition holds, and fails if it does not come to that.</summary>
    public Page Until(Func<Page, bool> condition)
    {
        for (var steps = 0; !condition(this); steps++)
        {
            Assert.True(steps < 2_000 && Ending is null, $"The run did not come that far. {Ending}");
            Do("step");
        }

        return this;
    }

    public JsonNode Ask(string what, params (string Name, JsonNode? Value)[] fields) =>
        JsonNode.Parse(_engine.Ask(With("{}", [("do", what), .. fields]).ToJsonString()))!;

    public JsonNode Check(params (string Name, JsonNode? Value)[] question) =>
        Succeeded(Ask("check", [("setup", Play["saved"]!["setup"]), ("moves", Moves), .. question]));

    /// <summary>Takes the moves of a way, and shows its end.</summary>
    public Page Follow(JsonNode? moves) => Do("add", ("moves", moves)).Do("go", ("to", int.MaxValue));

    private static JsonNode Succeeded(JsonNode answer)
    {
        Assert.True(answer["error"] is null, $"{answer["error"]}");
        return answer;
    }
}
