using ActorLab.Core;

namespace ActorLab.Algorithms;

/// <summary>
/// What the scenario files of release 0.4.0 call. Links and browsers keep edits of those files, which the playground compiles against this
/// assembly. A property that declares its own evidence keeps it.
/// </summary>
internal static class ReleasedHelpers
{
    public static Scenario About(this Scenario scenario, Coverage coverage, params Set<string> names) => scenario with
    {
        Properties = [.. scenario.Properties.Select(property =>
            property is Property.Always { Covers: null } always && (names.IsEmpty || names.Contains(always.Name))
                ? always with { Covers = coverage }
                : property)],
    };

    public static Scenario Requiring(this Scenario scenario, Coverage coverage, params Set<string> names) =>
        names.IsEmpty ? scenario : scenario.About(coverage, names);

    public static Scenario AboutAnswers(this Scenario scenario) => scenario.About(Coverage.Answers);

    public static Scenario AboutAnswersIfIdle(this Scenario scenario, params Set<string> names) =>
        scenario.Workload.IsEmpty ? scenario.About(Coverage.Answers, names) : scenario;
}
