namespace ActorLab.Core;

/// <summary>How a scenario's actors are arranged.</summary>
/// <param name="Layout">The name of a <see cref="Figures.StageLayout"/>.</param>
/// <param name="Roles">In the order of their columns or rows.</param>
/// <param name="Groups">What is outlined at this moment.</param>
internal sealed record StageFrame(string Layout, string[] Roles, GroupFrame[] Groups);

/// <summary>An outline around some actors, by their addresses.</summary>
internal sealed record GroupFrame(string Label, string Ink, string[] Members);

/// <summary>One actor's <see cref="Figures.ActorCard"/>, with what it is collecting.</summary>
internal sealed record ActorFrame(
    string Role, string? Status, string Ink, bool IsTraitor, FieldFrame[] Fields, string? Row, LiveTally? Tally);

/// <summary>A line of a card. A clause has an empty name.</summary>
internal sealed record FieldFrame(string Name, string Text, string Ink);
