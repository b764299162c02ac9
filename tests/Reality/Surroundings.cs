using System.Globalization;
using System.IO.Compression;
using System.Reflection;
using System.Text.RegularExpressions;
using static Reality.Program;

namespace Reality;

/// <summary>Culture, time zone, switches and files. Both runs get <c>LC_ALL=de_DE.UTF-8</c> and <c>TZ=Asia/Tokyo</c>.</summary>
public static class Surroundings
{
    public static string The_culture_comes_from_the_environment() =>
        $"{CultureInfo.CurrentCulture} {1.5} {1.5.ToString(new CultureInfo("en-US"))} {Math.Sign("a".CompareTo("B"))}";

    public static async Task<string> A_default_culture_yields_to_that_of_a_thread()
    {
        CultureInfo.DefaultThreadCurrentCulture = new CultureInfo("fr-FR");
        var byDefault = await Task.Run(() => CultureInfo.CurrentCulture.Name);
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        var flowed = await Task.Run(() => CultureInfo.CurrentCulture.Name);
        CultureInfo.DefaultThreadCurrentCulture = null;
        return $"{byDefault} [{flowed}]";
    }

    public static string The_time_zone_comes_from_the_environment() =>
        $"{TimeZoneInfo.Local.Id} {DateTimeOffset.Now.Offset} {DateTime.Now.Kind} {DateTime.UnixEpoch.ToLocalTime():O}";

    public static string The_program_has_its_own_switches_and_folder() =>
        $"{AppContext.TryGetSwitch("Reality.Switch", out var isOn) && isOn} {Assembly.GetEntryAssembly()!.GetName().Name} "
        + $"{File.Exists(Path.Combine(AppContext.BaseDirectory, "Reality.dll"))}";

    public static string The_default_load_context_has_the_program() =>
        $"{System.Runtime.Loader.AssemblyLoadContext.Default.LoadFromAssemblyName(new("Reality")) == typeof(Surroundings).Assembly}";

    public static string The_list_of_assemblies_is_that_of_the_program() => string.Join(
        ' ', FilesIn("TRUSTED_PLATFORM_ASSEMBLIES", Path.PathSeparator)
            .Intersect(["Reality.dll", "Akka.dll", "System.Linq.dll", "lab.dll"]).Order(StringComparer.Ordinal));

    public static string The_lists_of_dependencies_are_those_of_the_program() =>
        $"{string.Join(' ', FilesIn("APP_CONTEXT_DEPS_FILES", ';'))}, {string.Join(' ', FilesIn("FX_DEPS_FILE", ';'))}, "
        + string.Join(' ', FilesIn("NATIVE_DLL_SEARCH_DIRECTORIES", Path.PathSeparator));

    public static string No_assembly_of_the_lab_is_loaded() => string.Join(
        ' ', AppDomain.CurrentDomain.GetAssemblies().Select(one => one.GetName().Name!)
            .Where(name => name is "lab" or "Reality" or "Mono.Cecil" || name.StartsWith("ActorLab", StringComparison.Ordinal)));

    public static string No_setting_of_the_lab_shows() => string.Join(
        ' ', ((string[])
        [
            "System.IO.Compression.UseStrictValidation", "System.Globalization.Invariant", "System.Globalization.PredefinedCulturesOnly",
            "System.Threading.ThreadPool.UnfairSemaphoreSpinLimit", "System.GC.LOHThreshold", "System.GC.Server", "System.GC.Concurrent",
        ]).Select(name => $"{AppContext.GetData(name) ?? "none"}/{AppContext.TryGetSwitch(name, out _)}"));

    public static string A_packed_file_that_is_cut_off_is_read()
    {
        using var packed = new MemoryStream();
        using (var packer = new GZipStream(packed, CompressionLevel.NoCompression, leaveOpen: true))
        {
            packer.Write(new byte[100]);
        }

        return Try(() => new GZipStream(new MemoryStream(packed.ToArray()[..50]), CompressionMode.Decompress).CopyTo(Stream.Null));
    }

    public static string A_culture_need_not_be_predefined() => Try(() => new CultureInfo("xx-YY").Name);

    public static string The_process_is_dotnet_with_the_program() =>
        $"{Environment.ProcessPath} {string.Join(' ', Environment.GetCommandLineArgs())} {Path.GetFileName(Environment.CommandLine)} "
        + $"{AppDomain.CurrentDomain.FriendlyName} {AppContext.TargetFrameworkName}";

    /// <summary>The spec itself sets the count of processors for the real run, and the folder of .NET for the lab.</summary>
    public static string No_variable_of_the_lab_shows() => string.Join(
        ' ', Environment.GetEnvironmentVariables().Keys.Cast<string>().Except(["DOTNET_PROCESSOR_COUNT", "DOTNET_ROOT"])
            .Where(name => Regex.IsMatch(name, "^(DOTNET_|ACTORLAB_|PG|io.netty)")).Order(StringComparer.Ordinal));

    public static string Files_are_written_moved_listed_and_deleted()
    {
        var folder = Directory.CreateTempSubdirectory().FullName;
        string At(string name) => Path.Combine(folder, name);
        File.WriteAllText(At("a"), "one");
        File.AppendAllText(At("a"), "two");
        File.Copy(At("a"), At("b"));
        Directory.CreateDirectory(At("in/side"));
        File.Move(At("a"), At("in/side/c"));
        Directory.Move(At("in"), At("out"));
        var all = Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories).Select(one => Path.GetRelativePath(folder, one));
        var seen = $"{string.Join(' ', all.Order())} {File.ReadAllText(At("out/side/c"))} {new FileInfo(At("b")).Length}";
        var errors =
            $"{Try(() => File.ReadAllText(At("a")))} {Try(() => File.WriteAllText(At("no/x"), ""))} {Try(() => Directory.Delete(folder))}";
        Directory.Delete(folder, recursive: true);
        return $"{seen} {errors} {Directory.Exists(folder)}";
    }

    public static string A_file_is_dated_when_it_is_written()
    {
        var path = Path.GetTempFileName();
        var first = File.GetLastWriteTimeUtc(path);
        Thread.Sleep(30);
        File.AppendAllText(path, "more");
        var file = new FileInfo(path);
        var seen = $"{file.LastWriteTimeUtc > first} {(DateTime.UtcNow - first).Days} {(DateTime.UtcNow - file.CreationTimeUtc).Days}";
        file.Delete();
        return seen;
    }

    public static string A_file_is_locked_and_deleted_when_it_is_closed()
    {
        var path = Path.GetTempFileName();
        string second;
        using (new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.None, 1, FileOptions.DeleteOnClose))
        {
            second = Try(() => File.OpenRead(path));
        }

        return $"{second} {File.Exists(path)}";
    }

    private static IEnumerable<string> FilesIn(string list, char separator) =>
        $"{AppContext.GetData(list)}".Split(separator).Select(path => Path.GetFileName(Path.TrimEndingDirectorySeparator(path)));
}
