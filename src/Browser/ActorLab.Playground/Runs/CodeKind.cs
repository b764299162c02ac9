namespace ActorLab.Playground;

/// <summary>What a reader's files are.</summary>
public enum CodeKind
{
    /// <summary>The folder of an algorithm that ships with the lab.</summary>
    Classic,

    /// <summary>A program like the one-file template, which ends in <c>Lab.Run</c>.</summary>
    Own,

    /// <summary>The solution of an exercise.</summary>
    Exercise,

    /// <summary>An ordinary Akka.NET program, with its projects, its settings and perhaps a description.</summary>
    Program,
}
