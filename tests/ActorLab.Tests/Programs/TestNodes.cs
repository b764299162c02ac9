using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Programs;

/// <summary>The nodes of tests/fixtures/ProgramNodes.</summary>
internal static class TestNodes
{
    public static UserProgram Of(string workload, string variant = "")
    {
        var output = Path.GetRelativePath(Path.Combine(Repository.Root, "tests", "ActorLab.Tests"), AppContext.BaseDirectory);
        var name = OperatingSystem.IsWindows() ? "ProgramNodes.exe" : "ProgramNodes";
        var path = Path.Combine(Repository.Root, "tests", "fixtures", "ProgramNodes", output, name);
        return UserProgram.Of(path, variant is "" ? [workload] : [workload, variant]);
    }

    public static WorkloadOptions Options(string workload, int nodes = 2, int? clients = null) =>
        new(workload, [.. Enumerable.Range(0, nodes).Select(i => new NodeId($"n{i}"))], clients ?? nodes);
}
