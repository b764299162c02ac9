using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Reads what users allow, and tells them what to allow.</summary>
public static class AllowedEntries
{
    private const int MaxEntries = 200, MaxLetters = 1_000;

    /// <returns>The entries of an <see cref="Allowance"/>. A relative path is taken from the current folder.</returns>
    /// <exception cref="BadInput">One is neither an address nor a path.</exception>
    public static List<string> Read(IReadOnlyList<string> given) => given.Count > MaxEntries
        ? throw new BadInput($"At most {MaxEntries} addresses and paths can be allowed: allow a whole host or folder instead.")
        : [.. given.Select(Read).Distinct()];

    /// <summary>A sentence about an event of the kind <see cref="AgentEventKind.Denied"/>, with the switch to paste.</summary>
    public static string Explain(AgentEvent refusal)
    {
        var subject = SafeText.Escape(refusal.Subject);
        var allow = SwitchFor(refusal.Subject);
        return refusal.Text switch
        {
            nameof(Reach.Signal) => $"The lab refused the application's signal to {subject}, which is outside the lab.",
            nameof(Reach.FileChange) => $"The lab refused the application's change of {subject}. To allow it, add {allow}",
            _ => $"The lab refused the application's connection to {subject}. To allow it, add {allow}",
        };
    }

    /// <summary>A word that begins with an <c>@</c> would be read as a file of arguments.</summary>
    public static string SwitchFor(string subject) =>
        $"{Allowance.Switch}{(subject.StartsWith('@') ? '=' : ' ')}{ShellWord.Of(SafeText.Escape(subject))}";

    private static string Read(string text)
    {
        if (text.Length is > 0 and <= MaxLetters && !text.Any(char.IsControl))
        {
            if (text.Contains("://", StringComparison.Ordinal))
            {
                if (Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Host.Length > 0)
                {
                    return url.Port > 0 ? $"{url.Host}:{url.Port}" : url.Host;
                }
            }
            else if (text.Split(',') is [var first, _, ..] && first.Contains(':') && Allowance.AddressIn(first) is not null)
            {
                throw new BadInput($"\"{SafeText.Shorten(text, 100)}\" is a list: repeat {Allowance.Switch} for each address or path.");
            }
            else if (text.StartsWith('@'))
            {
                return text;
            }
            else if (text is "." or ".." || text.Contains('/') || text.Contains(Path.DirectorySeparatorChar))
            {
                return Path.TrimEndingDirectorySeparator(Path.GetFullPath(text));
            }
            else if (Allowance.AddressIn(text) is not null)
            {
                // A folder may have the name of a host, and neither reading must open more than the user has meant.
                return Path.Exists(text)
                    ? throw new BadInput($"{text} may be a host or a path: allow ./{text} for the path, or {text}:PORT for the host.")
                    : text;
            }
        }

        throw new BadInput($"\"{SafeText.Shorten(text, 100)}\" cannot be allowed: name a host, a HOST:PORT, or a path with a slash in it.");
    }
}
