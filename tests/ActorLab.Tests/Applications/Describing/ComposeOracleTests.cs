using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Describing;

[Trait("Tier", "CI")]
public sealed class ComposeOracleTests
{
    private const int Seeds = 10, Services = 25;

    /// <summary>The spellings of each attribute. A # stands for a number that tells the files apart.</summary>
    private static readonly Dictionary<string, string[]> Spellings = new()
    {
        ["image"] = ["shop#", "'${REGISTRY-}shop:${TAG:-#}'"],
        ["build"] = ["./src#", "{ context: ../up#, target: final# }", "{ context: . }"],
        ["deploy"] = ["{ replicas: # }", "{ replicas: '${N:-#}' }", "{ resources: { limits: { memory: 1g } } }", "{ replicas: !reset 1 }"],
        ["command"] = ["run --name 'a #'", "[dotnet, A#.dll]", "[]", "null", "''", @"say a\ b ""c\""#"""],
        ["entrypoint"] = ["start#", "[dotnet, B#.dll]"],
        ["depends_on"] = ["[db]", "[job]", "{ job: { condition: service_completed_successfully } }"],
        ["environment"] =
        [
            "{ A: a#, B: # }", "[A=x=#, C=c#]", "[A, B=]", "{ A: null, C: true }", "{ B: !override b# }", "{}",
            "{ <<: *shared, B: own# }", "{ E: '${X:-${Y:-#}}/${Z:-z} $$X $X ${X:+y}', F: '${X:-}' }", "['${X:-A}=named#']",
        ],
        ["volumes"] =
        [
            "['./a#:/a']", "['./b#:/b:ro', './c#:/a']", "[{ type: bind, source: ./d#, target: /b }]", "[/a]", "['named:/b']", "[]",
        ],
    };

    [ComposeFact]
    public async Task Drawn_projects_are_merged_as_Compose_merges_them()
    {
        for (var seed = 1; seed <= Seeds; seed++)
        {
            using var repository = new Checkout();
            var random = new Random(seed);
            Dictionary<string, string> files = new()
            {
                ["base/common.yml"] = Draw(random, "s", 1, extends: null),
                ["part/part.yml"] = Draw(random, "p", 2, "{ file: ../base/common.yml, service: s# }"),
                ["part/changes.yml"] = Draw(random, "p", 3, extends: null),
                ["compose.yaml"] = "include: [{ path: [part/part.yml, part/changes.yml] }]\n"
                    + Draw(random, "s", 4, "{ file: base/common.yml, service: s# }"),
                ["compose.override.yml"] = $"{Draw(random, "s", 5, "s0")}\n---\n{Draw(random, "p", 6, extends: null)}",
            };
            foreach (var (name, text) in files)
            {
                repository.Write(name, text);
            }

            await AssertSame(repository, $"seed {seed}");
        }
    }

    /// <summary>This is not drawn, because Compose misses a variable that was in a list. The lab follows the specification.</summary>
    [ComposeFact]
    public async Task One_variable_or_a_whole_service_can_be_reset()
    {
        using var repository = new Checkout();
        repository.Write("compose.yaml", "services: { a: { image: a, environment: { A: 1, B: 2 } }, b: { image: b }, c: { hostname: c } }");
        repository.Write(
            "compose.override.yaml", "services: { a: { environment: { A: !reset null } }, b: !reset null, c: !override { image: c } }");
        await AssertSame(repository, "resets");
    }

    [ComposeFact]
    public async Task The_files_are_those_that_Compose_chooses()
    {
        using var repository = new Checkout();
        string[] names = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
        foreach (var name in names)
        {
            repository.Write(name, $"services: {{ web: {{ image: {name} }} }}");
            repository.Write(name.Replace(".y", ".override.y", StringComparison.Ordinal), $"services: {{ web: {{ hostname: {name} }} }}");
        }

        foreach (var name in names)
        {
            await AssertSame(repository, $"from {name} on");
            var read = new Composition([], []);
            new ComposeLoader(read).Load(repository[name]);
            read.Files.ForEach(File.Delete);
        }
    }

    private static async Task AssertSame(Checkout repository, string label)
    {
        var expected = await ComposeOracle.OfCompose(repository.Root);
        var actual = ComposeOracle.OfLab(new UsersRepository(repository.Root).ComposeFiles.First());
        var differences = expected.Except(actual).Select(fact => $"{fact} (only Compose)")
            .Concat(actual.Except(expected).Select(fact => $"{fact} (only the lab)")).Order(StringComparer.Ordinal).ToList();
        var services = differences.Select(fact => fact[1..fact.IndexOf(':')]).Distinct().Take(3).ToList();
        var sources =
            from service in services
            from file in Directory.GetFiles(repository.Root, "*.y*ml", SearchOption.AllDirectories)
            from line in File.ReadLines(file)
            where line.Split(':')[0] == $"  s{service}" || line.Split(':')[0] == $"  p{service}"
            select $"{Path.GetFileName(file)}{line}";
        Assert.NotEmpty(expected);
        Assert.True(differences.Count == 0, string.Join('\n', differences.Concat(sources).Prepend(label)));
    }

    private static string Draw(Random random, string prefix, int number, string? extends)
    {
        List<string> lines = ["x-shared: &shared { A: shared, B: shared }", "services:", "  db: { image: db }", "  job: { image: job }"];
        for (var service = 0; service < Services; service++)
        {
            List<string> attributes = [$"hostname: h{number}"];
            foreach (var (name, spellings) in Spellings.Where(_ => random.Next(3) == 0))
            {
                var value = spellings[random.Next(spellings.Length)].Replace("#", $"{number}", StringComparison.Ordinal);
                var tag = value.Contains('!') || value == "null" ? "" : random.GetItems(["!reset ", "!override ", "", "", "", ""], 1)[0];
                attributes.Add($"{name}: {tag}{value}");
            }

            // If an override file repeats an entry word for word, Compose lets that of the extended service win.
            var mayRepeat = extends == "s0" && attributes.Exists(attribute => attribute.Split(':')[0] is "environment" or "volumes");
            if (extends is not null && service > 0 && !mayRepeat && random.Next(3) == 0)
            {
                attributes.Add($"extends: {extends.Replace("#", $"{service}", StringComparison.Ordinal)}");
            }

            lines.Add($"  {prefix}{service}: {{ {string.Join(", ", attributes)} }}");
        }

        return string.Join('\n', lines);
    }
}
