using System.Text.Json.Nodes;
using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;

namespace ActorLab.Tests.Playground.Parity;

/// <param name="Trials">A line for each seed that was tried: its command, its verdict and its sentence.</param>
/// <param name="Restored">The frame at the end of the failure's branch, as JSON; null if no seed has failed.</param>
internal sealed record TabFindings(string[] Trials, string? Restored)
{
    public override string ToString() => string.Join('\n', Trials);
}

/// <summary>"Find a bug" on the tab's engine, with the page's requests. It ends at the first failure.</summary>
/// <param name="Code">As the tab's compiler has made it.</param>
/// <param name="Seeds">How many are tried at most.</param>
/// <param name="Moves">The reader's branch.</param>
internal sealed record TabSearch(string Code, int Seeds, string[] Moves)
{
    private static JsonObject Setup => new() { ["name"] = "akka" };

    public static TabSearch Of(Dictionary<string, string> files, int seeds, params string[] moves) =>
        new(TabRun.Of(files, seconds: 0).Code, seeds, ["@3000000", .. moves]);

    /// <summary>Only for the <see cref="PageProcess"/>.</summary>
    public TabFindings Run()
    {
        var engine = new ClusterEngine(_ => { }, code => new ProgramApplication(code!), (_, _) => throw new NotSupportedException());
        Ask(new() { ["do"] = "use", ["assembly"] = Code });
        var branches = new JsonArray(new JsonArray([.. Moves.Select(move => JsonValue.Create(move))]));
        Ask(new() { ["do"] = "open", ["saved"] = new JsonObject { ["setup"] = Setup, ["branches"] = branches } });
        var plan = Ask(new() { ["do"] = "plan-search" });
        var trials = new List<string>();
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var trial = Ask(
                new() { ["do"] = "try-seed", ["setup"] = Setup, ["plan"] = plan.DeepClone(), ["seed"] = seed, ["shrinks"] = true });
            var output = (bool)trial["printsOtherwise"]! ? "prints otherwise" : null;
            trials.Add($"{trial["command"]}: {trial["verdict"]}. {trial["sentence"] ?? output}".TrimEnd());
            if ($"{trial["verdict"]}" == "violated")
            {
                Ask(new() { ["do"] = "open", ["saved"] = new JsonObject { ["setup"] = Setup } });
                return new([.. trials], Ask(new() { ["do"] = "restore", ["moves"] = trial["moves"]!.DeepClone() }).ToJsonString());
            }
        }

        return new([.. trials], Restored: null);

        JsonNode Ask(JsonObject request)
        {
            var answer = JsonNode.Parse(engine.Ask(request.ToJsonString()))!;
            return answer["error"] is { } error ? throw new InvalidOperationException($"{error}") : answer;
        }
    }
}
