using System.Text.Json.Nodes;
using ActorLab.BrowserPrograms;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Exhibits;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>Adds a file for each lesson of the course, which the page loads when the lesson is opened.</summary>
internal static class LessonShelf
{
    /// <summary>How many steps each lesson had in 0.5.0, whose readers have stored their places as counts of steps.</summary>
    private const string ReleasedSteps = "src/ActorLab.Site/Making/lesson-steps-0.5.0.json";

    /// <returns>The list for the gallery, in the course's order.</returns>
    public static JsonArray Add(Inputs inputs, StaticSite site, Course course, JsonNode holders) => course.All.ToJson(plan =>
    {
        site.Add($"lessons/{plan.Name}.json", () => (plan switch
        {
            _ when course.NeedsPlayground(plan) => ProgramFileOf(inputs, course, plan),
            _ when ClusterLessonHost.Takes(plan) => AkkaFileOf(course, plan),
            _ => FileOf(inputs, SourceOf(course, plan), holders),
        }).ToJsonString());
        return new JsonObject
        {
            ["name"] = plan.Name,
            ["title"] = plan.Title,
            ["steps"] = plan.Steps.Count,
            ["releasedSteps"] = JsonNode.Parse(File.ReadAllText(inputs.InRepository(ReleasedSteps)))![plan.Name]?.DeepClone(),
            ["levels"] = plan.Levels.ToJson(level => level.First),
            ["levelTitles"] = plan.Levels.Select(level => level.Title).ToJson(),
            ["runsPrograms"] = course.NeedsPlayground(plan),
            ["terms"] = string.Join(' ', TermsOf(plan)),
        };
    });

    /// <summary>The terms that a lesson introduces, which it sets in bold. The search finds it by them.</summary>
    private static IEnumerable<string> TermsOf(LessonPlan plan) => plan.Steps.SelectMany(step => new[] { step.Say, step.Why })
        .SelectMany(text => text.Split("**").Where((_, place) => place % 2 == 1)).Distinct();

    /// <summary>Adds a file for each algorithm, which has its puzzles as lessons of one level, by their names.</summary>
    /// <param name="site">Has the solved puzzles.</param>
    /// <param name="algorithms">Those of the gallery.</param>
    /// <param name="course">A puzzle calls the terms of the stage as its algorithm's first lesson does.</param>
    /// <param name="featured">By topic and mutant, the titles of the puzzles that are put forward.</param>
    public static void AddPuzzles(StaticSite site, AlgorithmSet algorithms, Course course, JsonObject featured)
    {
        foreach (var algorithm in algorithms.All)
        {
            var name = algorithm.Name;
            var names = course.All.FirstOrDefault(plan => algorithm.Lessons.Any(lesson => lesson.Name == plan.Name))?.Names ?? [];
            site.Add($"levels/{name}.json", () =>
            {
                var levels = new JsonObject();
                var puzzles = JsonNode.Parse(site.Read($"puzzles/{name}.json"))!.AsArray();
                foreach (var puzzle in puzzles.Where(known => known!["solution"] is not null))
                {
                    var title = featured.Select(topic => topic.Value!.TextOrNull(puzzle!.Text("name"))).OfType<string>().FirstOrDefault();
                    puzzle!["title"] = title ?? $"Break {puzzle.Text("property")}";
                    puzzle["names"] = names.ToJson(pair => new JsonArray(pair.Term, pair.Name));
                    levels[puzzle.Text("name")] = PuzzleFileOf(puzzle.DeepClone());
                }

                return levels.ToJsonString();
            });
        }
    }

    /// <summary>For a reader's own lesson: the form and settings of each name that may follow <c>run:</c>.</summary>
    public static JsonObject FormsOf(AlgorithmSet algorithms)
    {
        var forms = new JsonObject { [AkkaCourse.Name] = new JsonObject { ["onAkka"] = true } };
        var all = algorithms.All.Where(owner => !owner.Families.IsEmpty)
            .SelectMany(owner => owner.Forms.Select(form => (Owner: owner, Form: form))).ToList();
        var names = all.SelectMany(pair => pair.Owner.Aliases.Add(pair.Owner.Name).Add(pair.Form.Name))
            .Concat(algorithms.All.SelectMany(owner => owner.Families).Select(family => family.Name));
        foreach (var name in names.Distinct())
        {
            if (all.Find(pair => pair.Form.Name == algorithms.ScenarioName(name)) is ({ } owner, { } form))
            {
                forms[name] = new JsonObject
                {
                    ["owner"] = owner.Families[0].Name,
                    ["form"] = form.Name,
                    ["onAkka"] = name == ClusterLessonHost.Replicator,
                    ["settings"] = SettingsOf(form, LessonPlan.UsualNodes, []),
                };
            }
        }

        return forms;
    }

    private static JsonObject PuzzleFileOf(JsonNode puzzle) => new()
    {
        ["source"] = puzzle,
        ["packs"] = LessonSource.RolePacks(),
        ["first"] = LessonSource.FirstStateOf(PuzzleLevel.PlanOf(puzzle), null),
    };

    /// <summary>With its first state and picture, the page can show the first step while the engine loads.</summary>
    private static JsonObject FileOf(Inputs inputs, JsonObject source, JsonNode holders)
    {
        var engine = new Engine(inputs.Read, _ => { });
        Ask(new() { ["do"] = "use", ["holders"] = holders.DeepClone() });
        var first = Ask(new() { ["do"] = "lesson", ["command"] = "start", ["source"] = source.DeepClone() });
        return new JsonObject
        {
            ["source"] = source,
            ["packs"] = LessonSource.RolePacks(),
            ["first"] = first,
            ["shot"] = first["shots"] is null ? null : Ask(new() { ["do"] = "lesson", ["command"] = "shot" }),
        };

        JsonNode Ask(JsonObject request)
        {
            var answer = JsonNode.Parse(engine.Ask(request.ToJsonString()))!;
            return answer["error"] is { } error ? throw new InvalidOperationException($"{source["name"]}: {error}") : answer;
        }
    }

    /// <summary>Akka's engine runs only in a browser, so the first picture has to wait for it.</summary>
    private static JsonObject AkkaFileOf(Course course, LessonPlan plan) => new()
    {
        ["source"] = SourceOf(course, plan),
        ["packs"] = new JsonArray("akka"),
        ["first"] = LessonSource.FirstStateOf(plan, course.After(plan)?.Name),
    };

    /// <summary>A spec records the first picture of the lesson that beginners start with, and checks that it is current.</summary>
    private static JsonObject ProgramFileOf(Inputs inputs, Course course, LessonPlan plan)
    {
        var file = AkkaFileOf(course, plan);
        var opening = inputs.InRepository($"src/ActorLab.Site/Making/{plan.Name}-opening.json");
        LessonPrograms.AddTo(file["source"]!.AsObject(), inputs, plan);
        file["packs"] = new JsonArray("whole", "exhibits", "akka-modules", "akka-host");
        file["shot"] = File.Exists(opening) ? JsonNode.Parse(File.ReadAllText(opening)) : null;
        return file;
    }

    private static JsonObject SourceOf(Course course, LessonPlan plan)
    {
        var owner = ClassicList.All.FirstOrDefault(algorithm => algorithm.Lessons.Any(lesson => lesson.Name == plan.Name));
        var form = owner?.Forms.FirstOrDefault(known => known.Name == course.ScenarioOf(plan));
        return new JsonObject
        {
            ["name"] = plan.Name,
            ["text"] = course.Lessons.First(lesson => lesson.Name == plan.Name).Text(),
            ["owner"] = owner?.Families.FirstOrDefault()?.Name,
            ["setup"] = form is null ? null
                : LessonSource.SetupOf(owner!, form, plan, SettingsOf(form, plan.Nodes, LessonSource.ValuesOf(form, plan))).ToJson(),
            ["next"] = course.After(plan)?.Name,
        };
    }

    private static JsonObject SettingsOf(ClusterForm form, int nodes, Dictionary<string, int> values)
    {
        var settings = new NotedSettings(new HoconSettings(LabHocon.Defaults()));
        form.For(new ScenarioRequest(NodeId.Range(nodes).Select(node => node.Name), values, settings));
        return settings.Read;
    }

    /// <summary>Notes the settings that a form reads, as a <see cref="ClusterLayout"/> has them.</summary>
    private sealed class NotedSettings(ISettings real) : ISettings
    {
        public JsonObject Read { get; } = [];

        public TimeSpan Time(string key) => TimeSpan.FromMicroseconds(Note(key, (long)real.Time(key).TotalMicroseconds));

        public long Bytes(string key) => Note(key, real.Bytes(key));

        public int Number(string key) => (int)Note(key, real.Number(key));

        public bool Switch(string key) => Note(key, real.Switch(key) ? 1 : 0) == 1;

        private long Note(string key, long value)
        {
            Read[key] = value;
            return value;
        }
    }
}
