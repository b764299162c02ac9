using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Makes the program of the private Redis: the folder Server around Microsoft's Garnet. It is built once, in the user's cache, so the lab's
/// own packages do not contain Garnet, and only those who need it download it.
/// </summary>
internal static class RedisProgram
{
    public const string GarnetVersion = "2.2.13";

    private const string Garnet = "Microsoft.Garnet";
    private const string Name = "Redis";

    private static string Project => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net{Environment.Version.Major}.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <Nullable>enable</Nullable>
            <AllowUnsafeBlocks>true</AllowUnsafeBlocks>
            <NuGetAudit>false</NuGetAudit>
            <Optimize>true</Optimize>
            <UseAppHost>false</UseAppHost>
            <DebugType>none</DebugType>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="{Garnet}" Version="[{GarnetVersion}]" />
            <EmbeddedResource Include="Prelude.lua" LogicalName="Prelude.lua" />
          </ItemGroup>
        </Project>
        """;

    /// <param name="app">One of <see cref="AppRequest.Apps"/>. Garnet is restored with the NuGet settings that apply there.</param>
    /// <param name="progress">Told if the program must be built.</param>
    /// <param name="stopped">Ends the build.</param>
    /// <exception cref="CannotSimulate">It cannot be built, as when NuGet is out of reach.</exception>
    public static async Task<ProgramManifest> Require(string app, Action<string> progress, CancellationToken stopped)
    {
        var files = new Dictionary<string, string>
        {
            [$"{Name}.csproj"] = Project,

            // These keep the settings of the folders above the cache out.
            ["Directory.Build.props"] = "<Project />",
            ["Directory.Build.targets"] = "<Project />",
            ["Directory.Packages.props"] = "<Project />",
        };
        var assembly = typeof(RedisProgram).Assembly;
        var sources = assembly.GetManifestResourceNames().Where(name => name.StartsWith($"{Name}/", StringComparison.Ordinal));
        foreach (var name in sources.Order(StringComparer.Ordinal))
        {
            using var source = new StreamReader(assembly.GetManifestResourceStream(name)!);
            files[Path.GetFileName(name)] = await source.ReadToEndAsync(stopped).ConfigureAwait(false);
        }

        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(files.Values))))[..16];
        var folder = Path.Combine(RuntimeCache.Usual, "redis", hash);
        var library = Path.Combine(folder, $"{Name}.dll");
        try
        {
            if (!File.Exists(library))
            {
                progress($"fetching {Garnet} {GarnetVersion} from NuGet for the private Redis, once");
                files["Directory.Build.props"] = RestoreSettingsOf(app);
                await Build(files, folder, stopped).ConfigureAwait(false);
            }
        }
        catch (Exception e) when (e is BadInput or IOException or UnauthorizedAccessException)
        {
            var why = e.Message.TrimEnd('.');
            throw new CannotSimulate(
                $"The private Redis needs the package {Garnet} {GarnetVersion} from your NuGet sources, and room in {folder}: {why}.");
        }

        return new(library, 1, [], [$"{RedisAddress.Port}", $"{RedisAddress.TlsPort}", SimulatedNetwork.TrustedSubject], []);
    }

    /// <summary>An MSBuild file that has NuGet look for its <c>NuGet.config</c> files from the application's folder upwards.</summary>
    public static string RestoreSettingsOf(string app)
    {
        var path = Path.GetFullPath(app);
        var parent = Path.GetDirectoryName(path) ?? path;
        string[] candidates = [path, Path.Combine(parent, Path.GetFileName(path).Split('#', ':')[0])];
        var folder = Array.Find(candidates, Directory.Exists) ?? parent;
        var escaped = string.Concat(folder.Select(letter => letter is '%' or '$' or '@' or ';' ? $"%{(int)letter:X2}" : $"{letter}"));
        return new XElement("Project", new XElement("PropertyGroup", new XElement("RestoreRootConfigDirectory", escaped))).ToString();
    }

    /// <summary>The folder gets its name only when it is whole, so several labs may do this at once.</summary>
    private static async Task Build(Dictionary<string, string> files, string folder, CancellationToken stopped)
    {
        var draft = Directory.CreateDirectory(RuntimeCache.DraftOf(folder));
        try
        {
            foreach (var (name, text) in files)
            {
                await File.WriteAllTextAsync(Path.Combine(draft.FullName, name), text, stopped).ConfigureAwait(false);
            }

            var built = await AppBuild.Once(Path.Combine(draft.FullName, $"{Name}.csproj"), stopped).ConfigureAwait(false);
            Directory.Move(Path.GetDirectoryName(built)!, folder);
        }
        catch (IOException) when (File.Exists(Path.Combine(folder, $"{Name}.dll")))
        {
            // Another lab was faster, and made the same.
        }
        finally
        {
            draft.Delete(recursive: true);
        }
    }
}
