using System.Security.Cryptography;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>A <c>run.json</c> can come from anybody, and replaying it builds and runs the code that it names.</summary>
/// <param name="cache">The user's own folder, where the lab notes the files that it wrote.</param>
public sealed class ReplayConsent(string cache)
{
    public static ReplayConsent OfUser => new(RuntimeCache.Usual);

    private string Notes => Path.Combine(cache, "written-runs");

    /// <summary>Notes that this user's lab wrote the file. The note holds for this path and this application only.</summary>
    public void Remember(string path, AppRequest app)
    {
        try
        {
            CacheNotes.Prepare(Notes);
            PrivateFile.Write(NoteOf(path, app), []);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Its replay will ask.
        }
    }

    /// <summary>Shows what the file runs. In a terminal it asks, unless the file is the user's own or they have agreed already.</summary>
    /// <exception cref="BadInput">The user did not agree.</exception>
    public void Require(string path, AppRequest app, bool hasAgreed, PbmIo io)
    {
        var switches = string.Join(' ', app.Words().Select(word => ShellWord.Of(SafeText.Escape(word).ReplaceLineEndings("\\n"))));
        io.Error.WriteLine($"This file builds and runs code, with your rights: {switches}");
        if (hasAgreed || !io.InIsTerminal || File.Exists(NoteOf(path, app)))
        {
            return;
        }

        io.Error.Write("Your lab did not write it. Go on? [y/N] ");
        if (io.In.ReadLine()?.Trim().ToLowerInvariant() is not ("y" or "yes"))
        {
            throw new BadInput("Nothing was built or run. If you trust the file, answer y, or add --yes.");
        }
    }

    private string NoteOf(string path, AppRequest app)
    {
        var words = app.WithPaths(Path.GetFullPath).Words().Prepend(Path.GetFullPath(path));
        return Path.Combine(Notes, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', words)))));
    }
}
