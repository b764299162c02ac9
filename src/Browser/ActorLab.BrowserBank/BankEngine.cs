using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.BrowserBank;

/// <summary>Gives the cluster's engine the bank and its lessons.</summary>
public static class BankEngine
{
    public static ClusterEngine Create(
        Action<string> report, Func<Compiled, IPageApplication>? loadProgram = null, Func<JsonNode, BrowserLessonHost>? programHost = null)
    {
        return new(report, new BranchApplication(), loadProgram, HostOf);

        BrowserLessonHost HostOf(Workbench.LessonPlan plan, JsonNode source) =>
            plan.Run is [Workbench.ProgramCourse.Name] ? programHost!(source) : new ClusterLessonHost(plan, report);
    }
}
