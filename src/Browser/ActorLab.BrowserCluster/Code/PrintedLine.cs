namespace ActorLab.BrowserCluster;

internal enum PrintedAs
{
    Console,

    /// <summary>By the reader's code, through Akka's log or a host's.</summary>
    Log,

    /// <summary>By the reader.</summary>
    Typed,
}

/// <summary>A line of a program's console, as its code or its reader wrote it.</summary>
internal sealed record PrintedLine(TimeSpan At, string Node, PrintedAs Kind, string Text);
