using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Keeps machine code for what every worker loads. Without it, each simulated node of each worker compiles Akka for itself, which is most
/// of the wait for a first verdict. It changes no step of a run, so whatever goes wrong here only costs time.
/// </summary>
/// <param name="compiler">The path of crossgen2.</param>
/// <param name="cache">The folder for the images. Each is found by the hash of its original.</param>
internal sealed class Precompiler(string compiler, string cache)
{
    /// <summary>A node runs much of these. Of other packages it uses a corner, and with some the compiler comes to no end.</summary>
    private static readonly string[] Worthwhile =
        ["Akka", "DotNetty.", "Google.Protobuf", "Newtonsoft.Json", "linq2db", "Microsoft.EntityFrameworkCore", "Npgsql"];

    private static readonly TimeSpan CompileLimit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan SignOfLife = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan KeptUnused = TimeSpan.FromDays(30);

    /// <summary>A compilation may have failed only because the disk was full, or the machine busy.</summary>
    private static readonly TimeSpan RetriedAfter = TimeSpan.FromDays(7);

    /// <summary>Null unless NuGet's cache has the compiler for this .NET. A build of the lab puts it there.</summary>
    public static Precompiler? Usual { get; } =
        FindCompiler() is { } found ? new(found, Path.Combine(RuntimeCache.Usual, "machine-code")) : null;

    /// <summary>Makes or finds the private runtime, with machine code if there is a compiler.</summary>
    /// <inheritdoc cref="PrivateRuntime.Require" path="/exception"/>
    public static string RequireRuntime(Action<string> making, CancellationToken stopped) =>
        PrivateRuntime.Require(RuntimeCache.Usual, making, Usual is null ? null : core => Usual.Replace(core, stopped));

    /// <returns>The image for each path of a package that has one.</returns>
    public async Task<Dictionary<string, string>> OfPackages(
        IEnumerable<string> programs, Action<string> remark, CancellationToken stopped)
    {
        var images = new Dictionary<string, string>();
        var remarked = default(Stopwatch);
        foreach (var program in programs.Distinct())
        {
            var own = ProgramFiles.Of(program).Projects;
            var packages = Directory.GetFiles(Path.GetDirectoryName(program)!, "*.dll").Where(path =>
                Path.GetFileNameWithoutExtension(path) is var name && !own.Contains(name)
                && Worthwhile.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal)) && !MachineCode.IsIn(path));
            foreach (var package in packages)
            {
                if (await ImageOf(package, Remark, stopped).ConfigureAwait(false) is { } image)
                {
                    images[package] = image;
                }
            }
        }

        return images;

        void Remark()
        {
            if (remarked is null || remarked.Elapsed >= SignOfLife)
            {
                remark("precompiling its packages, once");
                remarked = Stopwatch.StartNew();
            }
        }
    }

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

    private void Replace(string library, CancellationToken stopped)
    {
        if (ImageOf(library, () => { }, stopped).GetAwaiter().GetResult() is { } image)
        {
            File.Copy(image, library, overwrite: true);
        }
    }

    /// <returns>Null if it cannot be compiled. An empty file remembers that for a while.</returns>
    private async Task<string?> ImageOf(string library, Action compiling, CancellationToken stopped)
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
                await Compile(library, image.FullName, stopped).ConfigureAwait(false);
                RemoveUnused();
            }

            return MachineCode.IsIn(image.FullName) ? image.FullName : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or Win32Exception)
        {
            return null;
        }
    }

    /// <summary>The image gets its name only when it is whole, so several labs may do this at once.</summary>
    private async Task Compile(string library, string image, CancellationToken stopped)
    {
        var draft = RuntimeCache.DraftOf(image);
        var references = PrivateRuntime.InstalledFrameworks().Prepend(Path.GetDirectoryName(library)!);
        var start = new ProcessStartInfo(
            compiler, [library, "-O", "-o", draft, .. references.SelectMany(folder => new[] { "-r", Path.Combine(folder, "*.dll") })]);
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
        }
    }

    private void RemoveUnused()
    {
        foreach (var old in new DirectoryInfo(cache).GetDirectories().Where(one => DateTime.UtcNow - one.LastWriteTimeUtc > KeptUnused))
        {
            RuntimeCache.Discard(old.FullName);
        }
    }
}
