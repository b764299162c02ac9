using System.Text.Json.Nodes;
using ActorLab.Cluster;

namespace ActorLab.Playground;

/// <summary>Adds a file for each lesson of the course, which the page loads when the lesson is opened.</summary>
internal static class LessonShelf
{
    /// <returns>The list for the gallery, in the course's order.</returns>
    public static JsonArray Add(Inputs inputs, StaticSite site, Course course, JsonNode holders)
    {
        var engine = new Engine(inputs.Read, _ => { });
        engine.Ask(new JsonObject { ["do"] = "use", ["holders"] = holders.DeepClone() }.ToJsonString());
        return course.All.ToJson(plan =>
        {
            var start = new JsonObject { ["do"] = "lesson", ["command"] = "start", ["source"] = SourceOf(course, plan) };
            var first = JsonNode.Parse(engine.Ask(start.ToJsonString()))!;
            var runnable = first.Count("runnable") ?? throw new InvalidOperationException($"{plan.Name}: {first["error"]}");

            // With its first state, the page can ask the first question while the engine loads.
            site.Add($"lessons/{plan.Name}.json", () => new JsonObject { ["start"] = start, ["first"] = first }.ToJsonString());
            return new JsonObject { ["name"] = plan.Name, ["title"] = plan.Title, ["steps"] = plan.Steps.Count, ["runnable"] = runnable };
        });
    }

    private static JsonObject SourceOf(Course course, LessonPlan plan)
    {
        var owner = ClassicList.All.FirstOrDefault(algorithm => algorithm.Lessons.Any(lesson => lesson.Name == plan.Name));
        return new JsonObject
        {
            ["name"] = plan.Name,
            ["text"] = (owner?.Lessons ?? Models.ModelList.Lessons).First(lesson => lesson.Name == plan.Name).Text(),
            ["owner"] = owner?.Families.FirstOrDefault()?.Name,
            ["form"] = course.ScenarioOf(plan),
            ["settings"] = SettingsOf(owner?.OnCluster ?? []),
            ["next"] = course.After(plan)?.Name,
        };
    }

    /// <summary>The defaults of real nodes that these forms read, as HOCON.</summary>
    private static string SettingsOf(Seq<ClusterForm> forms)
    {
        var defaults = LabHocon.Defaults();
        var lines = forms.SelectMany(form => form.ShapedBy).Select(key => $"{key} = {LabHocon.Quote(defaults.GetString(key))}\n");
        return $"{{\n{string.Concat(lines)}}}";
    }
}
