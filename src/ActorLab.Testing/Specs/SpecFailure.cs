namespace ActorLab.Testing;

/// <summary>Thrown when a spec or a lab test fails. The message says what went wrong.</summary>
public sealed class SpecFailure(string sentence, Exception? inner = null) : Exception(sentence, inner);
