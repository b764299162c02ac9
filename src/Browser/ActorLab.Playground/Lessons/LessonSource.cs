using System.Text;
using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Makes what the page needs to run a lesson: for the site from the course, and in the page from a reader's own file.</summary>
public static class LessonSource
{
    public static JsonArray RolePacks() => new("whole", "exhibits", "commands");

    /// <summary>The state with which a page begins, while the first picture has to wait for the engine.</summary>
    public static JsonObject FirstStateOf(LessonPlan plan, string? next) =>
        LessonJson.Of(LessonState.Begin(plan, null) with { Shots = new ShotRange(0, 0) }, next);

    /// <summary>The watched run that has the roles which the lesson starts on real nodes.</summary>
    /// <param name="owner">Has the form.</param>
    /// <param name="form">What the lesson runs.</param>
    /// <param name="plan">The lesson.</param>
    /// <param name="settings">Those that the form reads from a lab's HOCON.</param>
    public static Setup SetupOf(Algorithm owner, ClusterForm form, LessonPlan plan, JsonObject settings)
    {
        var isJudged = plan.Commands.Any(command => CommandLine.Split(command.Line) is ["live", "verdict", ..]);
        return new Setup((form.Test.Family ?? owner.Families[0]).Name, false, ValuesOf(form, plan))
        {
            Cluster = new ClusterLayout(form.Name, plan.Nodes, isJudged, settings),
        };
    }

    public static Dictionary<string, int> ValuesOf(ClusterForm form, LessonPlan plan) =>
        Setup.ValuesOf(form.Name, form.Parameters, LabSubcommands.ValuesOf("--set", [.. plan.Run]).SelectMany(word => word.Split(',')));

    /// <param name="request">The file.</param>
    /// <param name="find">The algorithm that has a scenario of some name.</param>
    /// <exception cref="BadInput">The sentence names the line.</exception>
    public static JsonObject OfReader(PageRequest.ReadLesson request, Func<string, AlgorithmSet> find)
    {
        var name = SafeText.Shorten(request.Name, 100);
        var text = request.Text;
        if (Encoding.UTF8.GetByteCount(text) > LessonFile.MaxBytes)
        {
            throw new BadInput($"A lesson is a text file of at most {LessonFile.MaxBytes / 1024} KiB.");
        }

        var plan = LessonFile.Parse(name, text, name);
        var source = new JsonObject { ["name"] = name, ["text"] = text, ["isOwn"] = true };
        var packs = RolePacks();
        try
        {
            var entry = plan.Run is [var run, ..] ? EntryOf(run, request.Forms) : null;
            if (entry?.Flag("onAkka") == true && !plan.Commands.Any(command => command.IsForModel || command.IsForLab))
            {
                packs = new JsonArray("akka");
            }
            else if (entry is not null)
            {
                var owner = entry.TextOrNull("owner")
                    ?? throw new BadInput("In the playground, a lesson on Akka.Cluster cannot use lab or model.");
                var algorithm = find(owner).All[0];
                var form = algorithm.Forms.FirstOrDefault(known => known.Name == entry.Text("form"))
                    ?? throw new BadInput($"{plan.Run[0]} needs real processes: use lab learn.");
                source["owner"] = owner;
                source["setup"] = SetupOf(algorithm, form, plan, entry.Object("settings")).ToJson();
            }
        }
        catch (BadInput refusal)
        {
            throw new BadInput($"{name}, line {plan.RunLine}: {refusal.Message}");
        }

        return new JsonObject { ["source"] = source, ["packs"] = packs, ["first"] = FirstStateOf(plan, null) };
    }

    private static JsonNode EntryOf(string run, JsonObject forms) => forms[run] ?? throw new BadInput(run == ProgramCourse.Name
        ? "Only the course's own lessons can run programs."
        : Suggest.Unknown("scenario", run, forms.Select(form => form.Key)));
}
