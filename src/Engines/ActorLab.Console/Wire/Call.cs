namespace ActorLab.Console;

/// <summary>One call of a command, as a client sends it.</summary>
/// <param name="Palette">The palette's name.</param>
/// <param name="Command">The command's name.</param>
/// <param name="Arguments">Values as typed, by parameter name.</param>
public sealed record Call(string Palette, string Command, IReadOnlyDictionary<string, IReadOnlyList<string>> Arguments);
