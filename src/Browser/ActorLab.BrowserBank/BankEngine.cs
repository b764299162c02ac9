using ActorLab.Playground;

namespace ActorLab.BrowserBank;

/// <summary>Gives the cluster's engine the bank, its lessons, and the adapter for code with a class <c>Branch</c>.</summary>
internal static class BankEngine
{
    public static ClusterEngine Create(Action<string> report, Func<Compiled, IPageApplication>? loadProgram = null) =>
        new(report, code => new BranchApplication(code), loadProgram, plan => new ClusterLessonHost(plan, report));
}
