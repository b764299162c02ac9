using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Small files of text, read by the rule of <see cref="StrictTextReader"/>.</summary>
public static class TextFile
{
    /// <summary>The whole text of a file, a device or a pipe.</summary>
    /// <param name="path">Where it is.</param>
    /// <param name="mostBytes">How much of it there may be.</param>
    /// <exception cref="FormatException">It is no text, or is too long: a sentence.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be read, or is a folder.</exception>
    public static string Read(string path, long mostBytes)
    {
        using var reader = new StrictTextReader(File.OpenRead(path), mostBytes);
        return reader.ReadToEnd();
    }
}
