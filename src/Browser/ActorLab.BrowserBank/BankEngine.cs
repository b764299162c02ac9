using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.BrowserBank;

/// <summary>Gives the cluster's engine the bank, its lessons, and the adapter for code with a class <c>Branch</c>.</summary>
internal static class BankEngine
{
    public static ClusterEngine Create(
        Action<string> report, Func<Compiled, IPageApplication>? loadProgram = null, Func<JsonNode, BrowserLessonHost>? programHost = null)
    {
        return new(report, code => new BranchApplication(code), loadProgram, HostOf);

        BrowserLessonHost HostOf(Lab.LessonPlan plan, JsonNode source) =>
            plan.Run is [Lab.ProgramCourse.Name] ? programHost!(source) : new ClusterLessonHost(plan, report);
    }
}
