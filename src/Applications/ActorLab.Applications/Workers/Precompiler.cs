using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ActorLab.Cluster;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Keeps machine code for what every worker loads. Without it, each worker compiles Akka for itself, which is most of the wait for a
/// first verdict. It changes no step of a run, so whatever goes wrong here only costs time.
/// </summary>
/// <param name="compiler">The path of crossgen2.</param>
/// <param name="cache">The folder for the images. Each is found by the hash of its original.</param>
internal sealed class Precompiler(string compiler, string cache)
{
    private static readonly TimeSpan CompileLimit = TimeSpan.FromMinutes(3);

    /// <summary>A compilation may have failed only because the disk was full, or the machine busy.</summary>
    private static readonly TimeSpan RetriedAfter = TimeSpan.FromDays(7);

    /// <returns>Null unless NuGet's cache has the compiler for this .NET. A build of the lab puts it there.</returns>
    public static Precompiler? Usual() => FindCompiler() is { } found ? new(found, Path.Combine(RuntimeCache.Usual, "machine-code")) : null;

    /// <summary>Makes or finds the private runtime, with machine code if there is a compiler.</summary>
    /// <inheritdoc cref="PrivateRuntime.Require" path="/exception"/>
    public static string RequireRuntime(Action<string> remark, CancellationToken stopped) => PrivateRuntime.Require(
        RuntimeCache.Usual,
        folder => remark($"making a private copy of .NET, once, in {folder}"),
        Usual() is { } usual
            ? (library, count) => usual.Replace(library, () => remark($"precompiling .NET ({count}), once"), stopped)
            : null);

    public static string? FindCompiler()
    {
        var packages = Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } folder ? folder
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        var fallbacks = Environment.GetEnvironmentVariable("NUGET_FALLBACK_PACKAGES")?.Split(';') ?? [];
        var package = $"microsoft.netcore.app.crossgen2.{RuntimeInformation.RuntimeIdentifier}";
        var program = OperatingSystem.IsWindows() ? "crossgen2.exe" : "crossgen2";

        // .NET runs the images of its earlier patches too.
        return (from patch in Enumerable.Range(0, Environment.Version.Build + 1).Reverse()
                from root in fallbacks.Prepend(packages).Where(Path.IsPathFullyQualified)
                select Path.Combine(root, package, $"{Environment.Version.ToString(2)}.{patch}", "tools", program))
            .FirstOrDefault(File.Exists);
    }

    private void Replace(string library, Action compiling, CancellationToken stopped)
    {
        var neighbours = Directory.GetFiles(Path.GetDirectoryName(library)!, "*.dll");
        if (ImageOf(library, () => neighbours, compiling, stopped).GetAwaiter().GetResult() is { } image)
        {
            File.Copy(image, library, overwrite: true);
        }
    }

    /// <param name="library">An assembly without machine code.</param>
    /// <param name="references">Returns the files that it may refer to, beside .NET's. Of two with one name, the first counts.</param>
    /// <param name="compiling">Called first, if there is no image yet.</param>
    /// <param name="stopped">Ends the compiler.</param>
    /// <returns>Null if it cannot be compiled. An empty file remembers that for a while.</returns>
    public async Task<string?> ImageOf(string library, Func<IEnumerable<string>> references, Action compiling, CancellationToken stopped)
    {
        try
        {
            var hash = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(library, stopped).ConfigureAwait(false)));
            var folder = Path.Combine(cache, $"{Environment.Version.Major}-{RuntimeInformation.RuntimeIdentifier}-{hash[..32]}");
            var image = new FileInfo(Path.Combine(folder, Path.GetFileName(library)));
            Directory.CreateDirectory(folder).LastWriteTimeUtc = DateTime.UtcNow;
            var hasJustFailed = image is { Exists: true, Length: 0 } && DateTime.UtcNow - image.LastWriteTimeUtc < RetriedAfter;
            if (!hasJustFailed && !MachineCode.IsIn(image.FullName))
            {
                compiling();
                await Compile(library, references(), image.FullName, stopped).ConfigureAwait(false);
                RuntimeCache.RemoveOld(cache);
            }

            return MachineCode.IsIn(image.FullName) ? image.FullName : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or Win32Exception)
        {
            return null;
        }
    }

    /// <summary>The image gets its name only when it is whole, so several labs may do this at once.</summary>
    private async Task Compile(string library, IEnumerable<string> references, string image, CancellationToken stopped)
    {
        var draft = RuntimeCache.DraftOf(image);
        var files = references.DistinctBy(Path.GetFileName).Select(file => $"-r:{file}");
        var frameworks = PrivateRuntime.InstalledFrameworks().Select(folder => $"-r:{Path.Combine(folder, "*.dll")}");
        await File.WriteAllLinesAsync($"{draft}.rsp", files.Concat(frameworks), stopped).ConfigureAwait(false);
        var start = new ProcessStartInfo(compiler, [library, "-O", "-o", draft, $"@{draft}.rsp"]);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(CompileLimit);
        try
        {
            var exit = (await ChildProcesses.Run(start, over.Token).ConfigureAwait(false)).ExitCode;
            if (exit == 0)
            {
                File.Move(draft, image, overwrite: true);
            }
            else if (exit == 1)
            {
                File.Create(image).Dispose(); // any other code is a signal's, such as Ctrl-C, and says nothing of the library
            }
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            File.Create(image).Dispose();
        }
        finally
        {
            File.Delete(draft);
            File.Delete($"{draft}.rsp");
        }
    }
}
