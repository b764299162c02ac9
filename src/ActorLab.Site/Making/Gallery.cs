using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Controller;
using ActorLab.Exhibits;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>The list of all that can be played, which the page shows before the engine has loaded, and the source of each.</summary>
internal sealed class Gallery(Inputs inputs, StaticSite site, AlgorithmSet algorithms, bool isPublished)
{
    /// <summary>
    /// The front page's topics, in the course's order. A topic may choose the values, seed and users of its first run, and give it moves
    /// as a link does. The run then starts after its last move, or at the moment numbered "at".
    /// </summary>
    private readonly JsonArray _chapters =
        JsonNode.Parse(File.ReadAllText(inputs.InRepository("src/ActorLab.Site/Making/topics.json")))!.AsArray();

    /// <summary>The type whose static property is an algorithm. Of several, the one that needs the least of a real cluster.</summary>
    public static Type HolderOf(Algorithm algorithm) => (
        from assembly in algorithm.Families.Select(family => family.Build.Method.Module.Assembly).Append(typeof(ClassicList).Assembly)
            .Distinct()
        from type in assembly.GetTypes()
        where !type.ContainsGenericParameters
        let held = Holders.PropertyOf(type)?.GetValue(null) as Algorithm
        where held?.Name == algorithm.Name
        orderby held.OnCluster.Count
        select type).FirstOrDefault()
        ?? throw new InvalidOperationException($"No static property holds the algorithm {algorithm.Name}, so a browser cannot find it.");

    /// <summary>By the names of scenarios and their aliases, the type that holds their algorithm.</summary>
    public static JsonObject HoldersOf(Seq<Algorithm> algorithms)
    {
        var holders = new JsonObject();
        var types = algorithms.Select(HolderOf).Select(type => $"{type.FullName}, {type.Assembly.GetName().Name}").ToList();
        var aliases = algorithms.Zip(types, (algorithm, type) => algorithm.Aliases.Select(alias => (alias, type)));
        var names = algorithms.Zip(types, (algorithm, type) => NamesOf(algorithm).Select(name => (name, type)));
        foreach (var (name, type) in aliases.Concat(names).SelectMany(pairs => pairs))
        {
            holders[name] = type;
        }

        return holders;
    }

    public JsonObject Add()
    {
        var examples = inputs.InRepository("docs/examples");
        site.Add("sources/own.json", () => SourcesOf(examples, [Path.Combine(examples, "mylock.cs")]));
        return new JsonObject
        {
            ["holders"] = HoldersOf(algorithms.All),
            ["algorithms"] = algorithms.All.ToJson(EntryOf),
            ["chapters"] = _chapters.DeepClone(),
            ["models"] = Models(),
            ["exercises"] = Grading.Tasks.ToJson(task => ExerciseOf(task.Name, task.Summary)),
        };
    }

    private static IEnumerable<string> NamesOf(Algorithm algorithm) =>
        algorithm.Families.Select(family => family.Name).Concat(algorithm.Models.Select(model => model.Name));

    /// <summary>Defaults are small enough for the checker. Where they give fewer than three nodes, a parameter may give three.</summary>
    private static Map<string, int> WorthWatching(ScenarioFamily family)
    {
        const int Nodes = 3;
        if (family.With().Nodes.Count >= Nodes)
        {
            return default;
        }

        return family.Parameters.Where(parameter => parameter.Least <= Nodes && Nodes <= parameter.Most)
            .Select(parameter => Map.Of((parameter.Name, Nodes))).FirstOrDefault(values => family.With(values).Nodes.Count == Nodes);
    }

    /// <summary>The files by their paths below a folder.</summary>
    private static string SourcesOf(string folder, IEnumerable<string> files) => new JsonObject(files.Order(StringComparer.Ordinal).Select(
        file => KeyValuePair.Create(Path.GetRelativePath(folder, file).Replace('\\', '/'), (JsonNode?)TextOf(file)))).ToJsonString();

    private static string TextOf(string file) => File.ReadAllText(file).ReplaceLineEndings("\n");

    private static IEnumerable<string> FilesOf(string project) => Directory.GetDirectories(project)
        .Where(folder => Path.GetFileName(folder) is not ("bin" or "obj"))
        .SelectMany(folder => Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories));

    private JsonObject EntryOf(Algorithm algorithm)
    {
        var holder = HolderOf(algorithm);
        var project = ProjectOf(holder.Assembly);
        var file = FilesOf(project).First(path => File.ReadAllText(path).Contains($"class {holder.Name}", StringComparison.Ordinal));
        var folder = Path.Combine(project, Path.GetRelativePath(project, file).Split(Path.DirectorySeparatorChar)[0]);
        var files = Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories).ToDictionary(path => path, TextOf);
        var isWhole = ReferenceEquals(Holders.PropertyOf(holder)!.GetValue(null), algorithm);
        site.Add(
            $"sources/{algorithm.Name}.json", () => SourcesOf(project, isWhole ? files.Keys : new Dependents().UsedBy(files, file)));
        var family = algorithm.Families.FirstOrDefault();
        var values = family is null ? default : WorthWatching(family);
        var topic = _chapters.SelectMany(chapter => chapter!.List("topics"))
            .FirstOrDefault(topic => topic!.Text("opens") == NamesOf(algorithm).FirstOrDefault());
        if (topic?["values"] is JsonObject chosen)
        {
            values = Map.Of([.. chosen.Select(pair => (pair.Key, (int)pair.Value!))]);
        }

        var scenario = family?.With(values);
        return new JsonObject
        {
            ["name"] = algorithm.Name,
            ["title"] = topic?.Text("title") ?? algorithm.Name,
            ["aliases"] = algorithm.Aliases.ToJson(),
            ["summary"] = algorithm.Summary,
            ["paper"] = algorithm.Paper,
            ["scenarios"] = NamesOf(algorithm).ToJson(),
            ["values"] = new JsonObject(values.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value))),
            ["seed"] = topic?.Number("seed") ?? 1,
            ["users"] = topic?["users"]?.DeepClone(),
            ["moves"] = topic?["moves"]?.DeepClone(),
            ["at"] = topic?["at"]?.DeepClone(),
            ["nodes"] = scenario?.Nodes.Count ?? 0,
            ["role"] = scenario?.Placements.Select(placement => placement.Role.RoleType)
                .FirstOrDefault(role => role.Namespace == holder.Namespace)?.Name.Split('`')[0],
            ["puzzles"] = AddPuzzles(algorithm),
        };
    }

    /// <returns>Their list. Only a published site solves them beforehand, so only its list says how many steps each takes.</returns>
    private JsonArray AddPuzzles(Algorithm algorithm)
    {
        var path = $"puzzles/{algorithm.Name}.json";
        site.Add(path, () => Puzzles.Solved(algorithms, algorithm, inputs.Cache));
        return isPublished
            ? JsonNode.Parse(site.Read(path))!.AsArray().ToJson(puzzle => Listed(puzzle!.Text("name"), puzzle!.Text("goal")))
            : algorithm.Mutants.ToJson(mutant => Listed(mutant.Family.Name, $"Break {mutant.Breaks[0]}."));

        static JsonObject Listed(string name, string goal) => new() { ["name"] = name, ["goal"] = goal };
    }

    /// <summary>The textbook's models and registers, which belong to no algorithm.</summary>
    private JsonArray Models()
    {
        var project = ProjectOf(typeof(Models.ModelList).Assembly);
        var files = FilesOf(project).ToList();
        var families = algorithms.CheckNames.Except(algorithms.All.SelectMany(NamesOf)).Select(name => CheckFamily.Find(algorithms, name));
        return families.ToJson(family =>
        {
            var own = files.Where(file => File.ReadAllText(file).Contains($"\"{family.Name}\"", StringComparison.Ordinal));
            site.Add($"sources/{family.Name}.model.json", () => SourcesOf(project, own));
            return new JsonObject
            {
                ["name"] = family.Name,
                ["summary"] = family.Summary,
                ["paper"] = family.Source,
                ["hasRoles"] = family.HasRoles,
                ["isLock"] = algorithms.Locks.Any(known => known.Family.Name == family.Name),
            };
        });
    }

    private JsonObject ExerciseOf(string name, string summary)
    {
        var folder = inputs.InRepository($"src/Packages/Templates/exercise/tasks/{name}");
        var files = JsonNode.Parse(SourcesOf(folder, Directory.GetFiles(folder)))!;
        files["ROLES.md"] = TextOf(inputs.InRepository("src/Packages/Templates/exercise/common/ROLES.md"));
        site.Add($"sources/{name}.exercise.json", () => files.ToJsonString());
        return new JsonObject { ["name"] = name, ["summary"] = summary };
    }

    private string ProjectOf(Assembly assembly) => inputs.ProjectOf(assembly.GetName().Name!);
}
