using System.Collections;
using System.Configuration;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>Gives each <see cref="ProgramProcess"/> its own environment, folder and order of immutable sets.</summary>
internal static class ProcessHooks
{
    private const string Environment = "System.Environment";

    private static ProgramProcess? Process => ProgramProcess.Current;

    [Hook(Environment, "GetEnvironmentVariable(String)", IsAfter = true)]
    public static string? GetVariable(string? value, string name) => Process is null ? value : Process.Variables.GetValueOrDefault(name);

    [Hook(Environment, "GetEnvironmentVariables()", IsAfter = true)]
    public static IDictionary GetVariables(IDictionary all) => Process is null ? all : new Hashtable(Process.Variables);

    [Hook(Environment, "SetEnvironmentVariable(String,String)")]
    public static void SetVariable(string name, string? value)
    {
        Process?.Variables.Remove(name);
        if (value is not null)
        {
            Process?.Variables.Add(name, value);
        }
    }

    /// <inheritdoc cref="ImmutableOrderHooks"/>
    [Hook(DotNetInternals.WalkHashTree, IsBefore = true)]
    public static void WalkHashTree(ref byte enumerator, ref object root)
    {
        if (Process is { HasOwnOrderOfSets: true })
        {
            ImmutableOrderHooks.Walk(ref enumerator, ref root);
        }
    }

    /// <summary>Every relative path is resolved here.</summary>
    [Hook("Interop+Sys", "GetCwd()", IsAfter = true)]
    public static string GetCurrentFolder(string folder) => Process?.Folder ?? folder;

    [Hook("System.AppContext", "get_BaseDirectory()", IsAfter = true)]
    public static string GetBaseFolder(string folder) => Process is null ? folder : $"{Process.OutputFolder}/";

    [Hook("System.Reflection.Assembly", "GetEntryAssembly()", IsAfter = true)]
    public static Assembly? GetEntryAssembly(Assembly? assembly) => Process?.Start.Program ?? assembly;

    /// <summary>Programs find their files by it, and a description names its programs by it.</summary>
    [Hook("System.Reflection.RuntimeAssembly", "get_Location()", IsAfter = true)]
    public static string GetLocation(string location, Assembly assembly) => LoadedProgram.Current?.Assemblies.Contains(assembly) == true
        ? $"{Process?.OutputFolder ?? NodeFolder.Of("lab")}/{LoadedProgram.NameOf(assembly)}.dll"
        : location;

    /// <summary>Reads the node's <c>App.config</c>, which may have Akka's settings. .NET would keep the first that it read.</summary>
    [Hook("System.Configuration.ConfigurationManager", "GetSection(String)", "System.Configuration.ConfigurationManager")]
    public static object? GetSection(string name)
    {
        var file = Process is null ? null : Array.Find(
            Directory.GetFiles(Process.Folder), path => Path.GetFileName(path).Equals("app.config", StringComparison.OrdinalIgnoreCase));
        return file is null ? AppConfig.EmptySection(name) : AppConfig.Section(file, name);
    }

    /// <summary>A class of its own, so that a program without the file does not load the types that read it.</summary>
    private static class AppConfig
    {
        public static System.Collections.Specialized.NameValueCollection? EmptySection(string name) => name == "appSettings" ? [] : null;

        public static object? Section(string file, string name)
        {
            if (!File.ReadAllText(file).Contains($"<{name}", StringComparison.Ordinal))
            {
                return EmptySection(name);
            }

            var map = new ExeConfigurationFileMap { ExeConfigFilename = file };
            var section = ConfigurationManager.OpenMappedExeConfiguration(map, ConfigurationUserLevel.None).GetSection(name);
            if (section is not AppSettingsSection { Settings: var settings })
            {
                return section;
            }

            var values = EmptySection(name)!;
            Array.ForEach(settings.AllKeys, key => values[key] = settings[key].Value);
            return values;
        }
    }
}
