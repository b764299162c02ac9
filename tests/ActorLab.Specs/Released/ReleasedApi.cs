using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Released;

/// <summary>Compares a running lab with the routes, metrics and exit codes that the manual shows: a sentence for each that is gone.</summary>
internal sealed class ReleasedApi(LabProcess lab)
{
    /// <summary>Objects whose fields are names of things.</summary>
    private static readonly string[] Free = ["parameters", "vector", "voting", "unacknowledged", "inDoubt"];

    private const int MaxRepeats = 200;

    public async Task<List<string>> LostCalls(JsonArray calls)
    {
        var lost = new List<string>();
        using var http = lab.Http(LabProcess.StartLimit);
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        foreach (var call in calls)
        {
            var broken = await Lost(http, call!);
            for (var more = MaxRepeats; more > 0 && broken.Count > 0 && (string?)call!["method"] == "GET"; more--)
            {
                await tick.WaitForNextTickAsync(); // what nobody knows for a moment, such as who leads, is left out of an answer
                broken = await Lost(http, call);
            }

            lost.AddRange(broken);
        }

        return lost;
    }

    public async Task<List<string>> LostMetrics(JsonObject metrics)
    {
        using var http = lab.Http(LabProcess.StartLimit);
        var text = await http.GetStringAsync(lab.NodeUri("n1", "metrics"));
        return [.. metrics.Where(metric => !text.Contains($"# TYPE {metric.Key} {metric.Value!["kind"]}\n", StringComparison.Ordinal))
            .Select(metric => $"there is no {metric.Value!["kind"]} {metric.Key}"),
            .. metrics.SelectMany(metric => metric.Value!["labels"]!.AsArray().Select(label => (metric.Key, Label: $"{label}=\"")))
                .Where(one => !text.Split('\n').Any(line => line.StartsWith(one.Key, StringComparison.Ordinal) && line.Contains(one.Label, StringComparison.Ordinal)))
                .Select(one => $"{one.Key} has no label {one.Label[..^2]}")];
    }

    public async Task<List<string>> LostExitCodes(JsonObject commands)
    {
        var lost = new List<string>();
        foreach (var (line, code) in commands)
        {
            var (exit, said) = await Pbm(TextReader.Null, line.Split(' '));
            if (exit != (int)code!)
            {
                lost.Add($"pbm {line} ends with {exit}, and ended with {code}: {said}");
            }
        }

        return lost;
    }

    /// <summary>Runs the program <c>pbm</c> with this lab's address and token.</summary>
    public async Task<(int Exit, string Said)> Pbm(TextReader input, params IEnumerable<string> arguments)
    {
        using var text = new StringWriter();
        var exit = await PbmProgram.Run(
            [$"127.0.0.1:{lab.Run.Port}", "--token-file", lab.Run.TokenFile, .. arguments], new PbmIo(input, text, text), CancellationToken.None);
        return (exit, text.ToString());
    }

    private async Task<List<string>> Lost(HttpClient http, JsonNode call)
    {
        var where = (string)call["where"]!;
        var path = ((string)call["path"]!).TrimStart('/');
        using var request = new HttpRequestMessage(
            new HttpMethod((string)call["method"]!), where == "console" ? new Uri($"http://127.0.0.1:{lab.Run.Port}/{path}") : lab.NodeUri(where, path));
        request.Content = call["body"] is { } body ? JsonContent.Create(body) : null;
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        var name = $"{call["method"]} /{path} of {where}";
        if ((int)response.StatusCode != (int)call["status"]!)
        {
            return [$"{name} answers {(int)response.StatusCode} ({text}), and answered {call["status"]}"];
        }

        if ((call["answer"] ?? call["lines"]) is not { } was)
        {
            return [];
        }

        var now = JsonNode.Parse(call["answer"] is null ? text.Split('\n')[0] : text);
        return !(bool)call["exact"]! ? [.. LostForm(was, now, name)]
            : JsonNode.DeepEquals(WithoutError(was), WithoutError(now)) ? []
            : [$"{name} answers {now}, and answered {was}"];
    }

    /// <summary>Fields that are gone from an answer, and values of another kind. Null matches anything.</summary>
    private static IEnumerable<string> LostForm(JsonNode? was, JsonNode? now, string place) => (was, now) switch
    {
        (null, _) or (_, null) => [],
        (JsonObject old, JsonObject given) => old.Where(field => field.Value is not null).SelectMany(field =>
            given.ContainsKey(field.Key) ? LostForm(field.Value, given[field.Key], $"{place}.{field.Key}")
            : Free.Contains(place.Split('.')[^1]) ? []
            : [$"{place} has no {field.Key}"]),
        (JsonArray old, JsonArray given) => old.Count == 0 || given.Count == 0 ? [] : LostForm(old[0], given[0], $"{place}[0]"),
        _ => KindOf(was) == KindOf(now) ? [] : [$"{place} is {now}, and was {was}"],
    };

    /// <summary>The wording of a refusal may change.</summary>
    private static JsonNode? WithoutError(JsonNode? answer)
    {
        var copy = answer?.DeepClone();
        (copy as JsonObject)?.Remove("error");
        return copy;
    }

    private static JsonValueKind KindOf(JsonNode node) => node.GetValueKind() is JsonValueKind.False ? JsonValueKind.True : node.GetValueKind();
}
