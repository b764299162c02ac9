using System.Text.RegularExpressions;

namespace ActorLab.Tests;

/// <summary>The lab names a missing folder by its full path, which on Windows has a drive and backslashes.</summary>
internal static partial class MissingFolder
{
    public static string AsOnThisSystem(string sentence) => Folder().Replace(sentence, folder => Path.GetFullPath(folder.Value));

    [GeneratedRegex(@"(?<=there is no folder )/[\w/]+")]
    private static partial Regex Folder();
}
