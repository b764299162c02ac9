using ActorLab.Console;

namespace ActorLab.BrowserCluster;

/// <summary>What differs between the consoles of the hosts of a <see cref="PlayedRun"/>.</summary>
/// <param name="OfMembers">The commands of <c>cluster</c> that change who is a member.</param>
/// <param name="StopsWithin">How long a node may take to shut down.</param>
/// <param name="AddOwn">Adds the application's palettes to the others.</param>
public sealed record HostCommands(Command[] OfMembers, TimeSpan StopsWithin, Func<IReadOnlyList<Palette>, IReadOnlyList<Palette>> AddOwn)
{
    public bool CanStarve { get; init; }

    /// <summary><c>node add</c>; null if the number of nodes is fixed.</summary>
    public Command? AddNode { get; init; }

    /// <summary>Gives a command of <c>partition</c> as it is when it names the store of the leases. Null without such a store.</summary>
    public Func<string, Command?>? WithLeases { get; init; }
}
