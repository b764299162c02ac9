namespace ActorLab.Testing;

/// <summary>Thrown when a spec or a lab test fails. The message says what went wrong.</summary>
public sealed class SpecFailure(string sentence, Exception? inner = null) : Exception(sentence, inner)
{
    internal FailureKind Kind { get; init; } = FailureKind.Definite;

    internal static FailureKind KindOf(Exception error) => (error as SpecFailure)?.Kind ?? FailureKind.Definite;
}

/// <summary>Of several failures in one run, the kind that comes last here counts.</summary>
internal enum FailureKind
{
    /// <summary>A barrier broke because another node's script had ended.</summary>
    Consequence,
    NoEvidence,
    Definite,
}
