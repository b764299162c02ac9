using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using static ActorLab.Seeded.RuntimeCache;

namespace ActorLab.Seeded;

/// <summary>A patched copy of the running .NET, in the user's cache folder. The installed one is only read.</summary>
public static class PrivateRuntime
{
    /// <summary>Raise it when <see cref="Patcher"/> writes something else for the same hooks.</summary>
    private const int Revision = 6;

    /// <summary>Optimised code of the other patched libraries would drop the frames by which a sentence names a call.</summary>
    private static readonly string[] Precompiled =
    [
        RuntimeMember.CoreLibrary, "System.Private.Uri", "System.Text.Json", "System.Text.RegularExpressions",
        "System.Collections.Immutable",
    ];

    private static readonly string Program = OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";
    private static readonly string Core = Path.TrimEndingDirectorySeparator(RuntimeEnvironment.GetRuntimeDirectory());

    /// <summary>The folders of the shared frameworks that this process runs on.</summary>
    public static IEnumerable<string> InstalledFrameworks() =>
        $"{AppContext.GetData("APP_CONTEXT_DEPS_FILES")}".Split(';').Select(file => Path.GetDirectoryName(file) ?? "")
            .Where(one => Path.GetDirectoryName(Path.GetDirectoryName(one)) == SharedFrameworks.Folder);

    /// <summary>
    /// Makes the copy if it is missing or damaged. It gets its name only when it is whole, so several processes may do this at once.
    /// </summary>
    /// <param name="cache">Where copies are kept.</param>
    /// <param name="making">Called before a copy is made, with its folder.</param>
    /// <param name="precompile">
    /// Takes the path of a patched library and its count, such as <c>2 of 5</c>, and gives it its machine code back; null to go without.
    /// </param>
    /// <param name="hooks">The methods to divert; null for those of the simulated machine.</param>
    /// <returns>The copy's <c>dotnet</c>.</returns>
    /// <exception cref="CannotSimulate">This .NET lacks a hooked method, or the folder cannot be written.</exception>
    public static string Require(
        string cache, Action<string> making, Action<string, string>? precompile = null, List<HookSite>? hooks = null)
    {
        hooks ??= [.. Hooks.For(isUnix: !OperatingSystem.IsWindows()).Select(hook => hook.Site)];
        var frameworks = string.Join(' ', InstalledFrameworks());
        var identity = $"{Revision} {precompile is null} {typeof(object).Module.ModuleVersionId} {frameworks} {string.Join(' ', hooks)}";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)))[..12];
        var folder = Path.GetFullPath(Path.Combine(cache, $"{Prefix}{Environment.Version}-{hash}"));
        try
        {
            MakePrivate(Directory.CreateDirectory(cache));
            if (Directory.Exists(folder) && !(IsPrivate(new DirectoryInfo(folder)) && IsWhole(folder)))
            {
                Discard(folder);
            }

            if (!Directory.Exists(folder))
            {
                making(folder);
                Make(folder, hooks, precompile);
            }

            UseOnly(folder);
            return Path.Combine(folder, Program);
        }
        catch (MissingMethodException e)
        {
            throw CannotSimulate.Without(e.Message);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CannotSimulate($"A copy of .NET cannot be kept in {cache} ({e.Message}): name another folder in XDG_CACHE_HOME.");
        }
    }

    private static IEnumerable<string> ContentsOf(string folder) => new DirectoryInfo(folder)
        .EnumerateFiles("*", SearchOption.AllDirectories).Select(file => $"{file.Length} {Path.GetRelativePath(folder, file.FullName)}");

    private static bool IsWhole(string folder)
    {
        try
        {
            return File.ReadAllLines(Path.Combine(folder, Contents)) is [_, ..] listed && !listed.Except(ContentsOf(folder)).Any();
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
    }

    private static void Make(string folder, List<HookSite> hooks, Action<string, string>? precompile)
    {
        var root = Path.GetFullPath("../../..", Core);
        var draft = DraftOf(folder);
        try
        {
            var files = InstalledFrameworks().Append(Path.Combine(root, "host"))
                .SelectMany(one => Directory.EnumerateFiles(one, "*", SearchOption.AllDirectories));
            foreach (var file in files.Append(Path.Combine(root, Program)))
            {
                var copy = Path.Combine(draft, Path.GetRelativePath(root, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
                new FileInfo(copy).IsReadOnly = false;
            }

            var patched = Path.Combine(draft, Path.GetRelativePath(root, Core));
            Patcher.Patch(Core, patched, hooks, willBePrecompiled: precompile is not null);
            foreach (var (done, assembly) in Precompiled.Index())
            {
                precompile?.Invoke(Path.Combine(patched, $"{assembly}.dll"), $"{done + 1} of {Precompiled.Length}");
            }

            File.WriteAllLines(Path.Combine(draft, Contents), ContentsOf(draft).ToList());
            var made = new DirectoryInfo(draft);
            foreach (var entry in made.GetFileSystemInfos("*", SearchOption.AllDirectories).Append(made))
            {
                MakePrivate(entry);
            }

            Directory.Move(draft, folder);
        }
        catch (IOException) when (Directory.Exists(folder))
        {
            // Another process was faster, and made the same.
        }
        finally
        {
            if (Directory.Exists(draft))
            {
                Directory.Delete(draft, recursive: true);
            }
        }
    }
}
