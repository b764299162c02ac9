using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The lessons of a program: those of its algorithms, those on the textbook's models, and those on Akka.NET.</summary>
public sealed class Course(AlgorithmSet algorithms)
{
    /// <summary>In the order of their numbers. A lesson with a mistake is missing here; <see cref="Find"/> names the mistake.</summary>
    public IReadOnlyList<LessonPlan> All => field ??=
        [.. Lessons.Select(TryRead).OfType<LessonPlan>().OrderBy(plan => plan.Number ?? int.MaxValue)];

    public IEnumerable<Lesson> Lessons => algorithms.Lessons
        .UnionBy(HasAkka ? AkkaCourse.Lessons : [], lesson => lesson.Name).UnionBy(ProgramCourse.Lessons, lesson => lesson.Name);

    /// <summary>A user's algorithm keeps its name, even if the built-in application has it too.</summary>
    private bool HasAkka => algorithms.All.All(algorithm => algorithm.Name != AkkaCourse.Name);

    public bool RunsBuiltInApp(LessonPlan plan) => plan.Run is [AkkaCourse.Name, ..] && HasAkka;

    /// <summary>Whether it runs small Akka.NET programs. A user's algorithm may have the same name as their <c>run:</c>.</summary>
    public bool NeedsPlayground(LessonPlan plan) =>
        plan.Run is [ProgramCourse.Name] && algorithms.All.All(algorithm => algorithm.Name != ProgramCourse.Name);

    /// <returns>Null if real processes can run it.</returns>
    public string? WhyNotInLab(LessonPlan plan) => NeedsPlayground(plan)
        ? $"The lesson {plan.Name} holds single messages, which real processes cannot do: "
            + $"run lab play, and add #lesson/{plan.Name} to the address that it prints."
        : null;

    /// <exception cref="BadInput">It cannot run on real processes.</exception>
    public void RequireFitForLab(LessonPlan plan)
    {
        if (WhyNotInLab(plan) is { } why)
        {
            throw new BadInput(why);
        }
    }

    /// <summary>A lesson by its name, or the first one of an algorithm by any of that algorithm's names.</summary>
    /// <exception cref="BadInput">There is none, or its text has a mistake.</exception>
    public LessonPlan Find(string name) => Read(
        Lessons.FirstOrDefault(lesson => lesson.Name == name)
        ?? algorithms.All.Where(one => one.Name == name || one.Aliases.Contains(name, StringComparer.OrdinalIgnoreCase))
            .SelectMany(one => one.Lessons).FirstOrDefault()
        ?? throw new BadInput(Suggest.Unknown("lesson", name, All.Select(plan => plan.Name))));

    /// <summary>The first lesson that begins with this scenario of the nodes; null if none does.</summary>
    public LessonPlan? Of(string scenario) => All.FirstOrDefault(plan => ScenarioOf(plan) == scenario);

    /// <summary>The name that nodes have for the scenario that a lesson begins with; null if it begins with none.</summary>
    public string? ScenarioOf(LessonPlan plan) =>
        plan.Run is [var name, ..] && !RunsBuiltInApp(plan) && !NeedsPlayground(plan) ? algorithms.ScenarioName(name) : null;

    /// <summary>Null for the last lesson, and for one that is not part of the course.</summary>
    public LessonPlan? After(LessonPlan plan) =>
        All.Any(one => one.Name == plan.Name && one.Title == plan.Title) ? All.FirstOrDefault(one => one.Number > plan.Number) : null;

    public void List(OutputWriter output)
    {
        output.Table(
            ["lesson", "title", Column.Right("steps"), Column.Right("nodes")],
            All.Select(plan => new Cell[] { Cell.Strong(algorithms.FullName(plan.Name)), plan.Title, plan.Steps.Count, NodesOf(plan) }));
        foreach (var name in Lessons.Select(lesson => lesson.Name).Except(All.Select(plan => plan.Name)))
        {
            output.Line($"The lesson {name} cannot be read: lab learn {name} says why.", Tone.Warn);
        }
    }

    private static LessonPlan Read(Lesson lesson) =>
        BadInputs.FromFormat(() => LessonFile.Parse(lesson.Name, lesson.Text(), $"The lesson {lesson.Name}"));

    private static LessonPlan? TryRead(Lesson lesson)
    {
        try
        {
            return Read(lesson);
        }
        catch (BadInput)
        {
            return null;
        }
    }

    private Cell NodesOf(LessonPlan plan)
    {
        var count = plan.NeedsNodes ? plan.Nodes : 0;
        return NeedsPlayground(plan) ? (Cell)"lab play" : count;
    }
}
