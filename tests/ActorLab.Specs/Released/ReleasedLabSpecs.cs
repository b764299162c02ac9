using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Released;

/// <summary>Data folders of the released state open whole, and a lab on them has the routes and metrics that the manual shows.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedLabSpecs
{
    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "released");
    private static readonly JsonNode Surface = Read("interfaces.json");
    private static readonly JsonNode Expected = Read("data", "expected.json");

    [Fact]
    public async Task Three_nodes_have_all_their_data_and_serve_what_they_served()
    {
        await using var lab = await Open("three");
        var wanted = Expected["three"]!;
        await HasData(lab, wanted);
        foreach (var node in (string[])["n1", "n2", "n3"])
        {
            await Says(lab, $"decree chosen --node {node}", $"chosen: {wanted["decree"]}");
        }

        foreach (var (node, kept) in wanted["snapshot"]!["kept"]!.AsObject())
        {
            Assert.Contains($"; {kept} complete snapshot", (await lab.Pbm($"snapshot show --node {node}")).Output, StringComparison.Ordinal);
        }

        await Says(lab, "snapshot take --timeout 20s", $"total {wanted["snapshot"]!["total"]}:");
        await Says(lab, "termination detect --timeout 20s", "the work is done");

        var api = new ReleasedApi(lab);
        Assert.Empty(await api.LostCalls(Surface["http"]!.AsArray()));
        Assert.Empty(await api.LostMetrics(Surface["metrics"]!.AsObject()));
        Assert.Empty(await api.LostExitCodes(Surface["pbmExits"]!.AsObject()));

        using var script = File.OpenText(Path.Combine(Released, "files", "console.pbm"));
        var (exit, said) = await api.Pbm(script);
        Assert.True(exit == ExitCode.Success && said.Contains("a \"quoted\" value", StringComparison.Ordinal), said);
        (exit, said) = await api.Pbm(TextReader.Null, "fault", "run", Path.Combine(Released, "files", "plan-cluster.json"), "--wait");
        Assert.True(exit == ExitCode.Success, said);
        Assert.Equal(ExitCode.Success, (await lab.Pbm("fault stop")).Exit);
        Assert.Empty(await api.LostCalls(Surface["httpLast"]!.AsArray())); // last: they take a node out of the cluster
    }

    [Fact]
    public async Task A_lab_starts_with_all_settings_as_they_were_and_a_file_of_settings()
    {
        var settings = Surface["settings"]!.AsObject().Where(pair => pair.Key.StartsWith("actorlab.", StringComparison.Ordinal))
            .Select(pair => $"{pair.Key}={pair.Value}");
        await using var lab = await LabProcess.Start(
            ["--nodes=1", "--run=decree", "--store=memory", "--hocon", Path.Combine(Released, "files", "settings.hocon"), "--settings", .. settings]);
        Assert.Equal(ExitCode.Success, (await lab.Pbm("decree propose blue --timeout 20s")).Exit);
    }

    [Fact]
    public async Task Two_nodes_one_of_them_killed_and_one_removed_have_all_their_data()
    {
        await using var lab = await Open("two");
        foreach (var command in Expected["two"]!["then"]!.AsArray())
        {
            var (exit, said) = await lab.Pbm((string)command!);
            Assert.True(exit == ExitCode.Success, $"{command}: {said}");
        }

        await HasData(lab, Expected["two"]!);
    }

    [Theory]
    [InlineData("four")]
    [InlineData("tx")]
    public Task Folders_of_the_first_packages_have_all_their_data(string name) =>
        HasAnswers(Path.Combine(Released, "7a98b9e", "data", name), Read("7a98b9e", "expected.json")[name]!);

    [Fact]
    public Task A_folder_of_Spanner_and_its_peers_has_all_its_data() =>
        HasAnswers(Path.Combine(Released, "ac84e4e3", "data", "three"), Read("ac84e4e3", "data", "three.json"));

    [Fact]
    public async Task The_bank_has_its_balances_and_its_last_ticket()
    {
        var wanted = Read("6b8edf5c", "data", "bank.json");
        await using var lab = await Open(Path.Combine(Released, "6b8edf5c", "data", "bank"), wanted);
        foreach (var (command, patterns) in wanted["says"]!.AsObject())
        {
            // The first answer counts: asking again would take further tickets, until the number is high enough.
            var (exit, said) = (ExitCode.Failed, "");
            await lab.Until(async () => ((exit, said) = await lab.Pbm(command)).exit == ExitCode.Success, LabProcess.StartLimit, command);
            Assert.All(patterns!.AsArray(), pattern => Assert.Matches($"(?m){pattern}", said));
        }
    }

    [Fact]
    public async Task The_bank_has_its_remembered_entities()
    {
        var wanted = Read("56882af8", "data", "bank.json");
        await using var lab = await Open(Path.Combine(Released, "56882af8", "data", "bank"), wanted);
        await GivesAnswers(lab, wanted);
    }

    private static async Task GivesAnswers(LabProcess lab, JsonNode wanted)
    {
        foreach (var (command, patterns) in wanted["says"]!.AsObject())
        {
            await lab.Until(
                async () => await lab.Pbm(command) is (ExitCode.Success, var said)
                    && patterns!.AsArray().All(pattern => Regex.IsMatch(said, (string)pattern!, RegexOptions.Multiline)),
                LabProcess.StartLimit, $"{command} says {patterns!.ToJsonString()}");
        }
    }

    private static async Task HasAnswers(string folder, JsonNode wanted)
    {
        await using var lab = await Open(folder, wanted);
        await GivesAnswers(lab, wanted);
    }

    private static JsonNode Read(params string[] path) => JsonNode.Parse(File.ReadAllText(Path.Combine([Released, .. path])))!;

    private static Task<LabProcess> Open(string name) => Open(Path.Combine(Released, "data", name), Expected[name]!);

    private static Task<LabProcess> Open(string from, JsonNode wanted) =>
        LabProcess.StartOn(Copy(from, LabProcess.NewFolder()), [.. wanted["up"]!.AsArray().Select(word => (string)word!)]);

    /// <returns>The copy.</returns>
    internal static string Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        return to;
    }

    private static async Task HasData(LabProcess lab, JsonNode wanted)
    {
        foreach (var store in (string[])["raft", "paxos"])
        {
            if (wanted[store] is { } values)
            {
                Assert.Equal(PairsOf(values), await Scan(lab, store));
            }
        }

        await Says(lab, "raft status", $"members: {wanted["raft"]!["members"]}");
        var accounts = wanted["accounts"]!.AsObject().ToDictionary(pair => pair.Key, pair => $"{pair.Value}");
        await lab.Until(
            async () => Regex.Matches((await lab.Pbm("commit accounts")).Output, @"^(\w@n\d) +(\d+) +0\b", RegexOptions.Multiline)
                .ToDictionary(row => row.Groups[1].Value, row => row.Groups[2].Value) is var have
                && have.Count == accounts.Count && accounts.All(pair => have.GetValueOrDefault(pair.Key) == pair.Value),
            LabProcess.StartLimit, "all accounts have their money, and transfers in doubt are decided");
    }

    private static async Task Says(LabProcess lab, string command, string line)
    {
        var said = "";
        await lab.Until(
            async () => (said = (await lab.Pbm(command)).Output).Split('\n').Any(one => one.StartsWith(line, StringComparison.Ordinal)),
            LabProcess.StartLimit, $"{command} says \"{line}\", after \"{said}\"");
    }

    private static async Task<SortedDictionary<string, string>> Scan(LabProcess lab, string store)
    {
        using var http = lab.Http(LabProcess.StartLimit);
        var pairs = new SortedDictionary<string, string>(StringComparer.Ordinal);
        for (string? from = ""; from is not null;)
        {
            var page = await http.GetFromJsonAsync<JsonNode>(lab.NodeUri("n1", $"{store}/kv?from={Uri.EscapeDataString(from)}&limit=100&timeout=30s"));
            foreach (var pair in page!["pairs"]!.AsArray())
            {
                pairs[(string)pair!["key"]!] = (string)pair["value"]!;
            }

            from = (string?)page["next"];
        }

        return pairs;
    }

    /// <summary>The pairs that a store must have, and no others.</summary>
    private static SortedDictionary<string, string> PairsOf(JsonNode wanted)
    {
        var pairs = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var row in wanted["numbered"]!.AsArray())
        {
            var (prefix, first, last, value) = ((string)row![0]!, (int)row[1]!, (int)row[2]!, (string)row[3]!);
            for (var i = first; i <= last; i++)
            {
                var number = $"{i}".PadLeft($"{last}".Length, '0');
                pairs[prefix + number] = value + number;
            }
        }

        foreach (var (key, value) in wanted["values"]!.AsObject())
        {
            pairs[key] = (string)value!;
        }

        foreach (var (key, size) in wanted["large"]?.AsObject() ?? [])
        {
            pairs[key] = string.Concat(Enumerable.Repeat("ActorLab.", ((int)size! / 9) + 1))[..(int)size!];
        }

        foreach (var key in wanted["absent"]!.AsArray())
        {
            pairs.Remove((string)key!);
        }

        return pairs;
    }
}
