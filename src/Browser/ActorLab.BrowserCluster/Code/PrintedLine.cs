namespace ActorLab.BrowserCluster;

public enum PrintedAs
{
    Console,

    /// <summary>By the reader's code, through Akka's log or a host's.</summary>
    Log,

    /// <summary>By the reader.</summary>
    Typed,
}

/// <summary>A line of a program's console, as its code or its reader wrote it.</summary>
public sealed record PrintedLine(TimeSpan At, string Node, PrintedAs Kind, string Text);
