using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>What the value of a completion is.</summary>
public enum Answer
{
    /// <summary>What was asked with, again.</summary>
    None,

    /// <summary>What was found.</summary>
    Value,

    /// <summary>Something that no model looks at, such as the token of a lock.</summary>
    Ignored,
}

/// <summary>What the functions of recorded events mean to a model.</summary>
public interface IWords
{
    /// <summary>Whether the keys were beside the values: then a read may get its key with its answer.</summary>
    bool AreKeyed { get; set; }

    /// <exception cref="FormatException">The model has no such function, or something is missing.</exception>
    object CommandOf(HistoryLine asked);

    Answer AnswerOf(object command);

    /// <summary>The command, with what only its completion says of it.</summary>
    object CommandAfter(object command, HistoryLine heard);

    /// <exception cref="FormatException">What must be known of the reply is missing.</exception>
    (Outcome Outcome, object? Reply) EndOf(object command, HistoryLine heard);
}
