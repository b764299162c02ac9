using ActorLab.Console;

namespace ActorLab.BrowserCluster;

/// <summary>A command that changes the cluster. If it is refused, it must not have changed anything.</summary>
internal sealed record ActingCommand(Command Syntax, Action<LiveCluster, CommandContext> Act);
