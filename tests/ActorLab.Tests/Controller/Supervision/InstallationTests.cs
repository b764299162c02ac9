using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

public sealed class InstallationTests
{
    [Fact]
    public void No_node_starts_from_another_version_than_its_lab()
    {
        LabVersion.RequireInstalled();
        var other = typeof(Assert).Assembly;
        Assert.Contains($"replaced by {other.GetName().Version!.ToString(3)}", Refusal(other.Location), StringComparison.Ordinal);
        Assert.Contains("updated or uninstalled", Refusal(Path.Combine(AppContext.BaseDirectory, "gone", "lab.dll")), StringComparison.Ordinal);

        static string Refusal(string library) => Assert.Throws<CommandFailed>(() => LabVersion.RequireInstalled(library)).Message;
    }

    /// <summary>A user's program checks this at every start. The lab's own program relies on this test instead.</summary>
    [Fact]
    public void The_names_of_what_ships_are_unique() => Assert.Null(AlgorithmNames.WhyNot(Classics.All, AlgorithmIndex.Reserved));
}
