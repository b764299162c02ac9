namespace ActorLab.Core;

/// <summary>
/// What happened in a run, in words and as a picture. Files keep it beside the decisions that replay the run, so that a later
/// version can show the run even if its roles now take other steps.
/// </summary>
/// <param name="Exit">The exit code of the command that found it.</param>
/// <param name="Words">Lines of text: verdicts and counts.</param>
/// <param name="Picture">Its events as the JSON lines that <c>lab diagram</c> reads, compressed with gzip.</param>
public sealed record RecordedStory(int Exit, IReadOnlyList<string> Words, byte[] Picture);
