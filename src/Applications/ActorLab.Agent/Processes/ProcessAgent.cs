using System.Net;
using System.Reflection;
using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>The agent of a real process: it listens on loopback, and strikes the links itself.</summary>
internal sealed class ProcessAgent : NodeAgent
{
    private static readonly Lazy<HashSet<string>> OwnAssemblies = new(OwnAssemblyNames);

    public ProcessAgent(AgentConfig config)
        : base(config, StoresOf(config))
    {
        Notes = new(config.NotesFile());
        Stores.KeptConnection = connection => ConnectionStrings.PlacesOf(connection).ForEach(Notes.AddStore);
    }

    public ReachNotes Notes { get; }

    public static bool IsOfProgram(Assembly assembly) => OwnAssemblies.Value.Contains(assembly.GetName().Name ?? "");

    public override IEnumerable<SetTimer> HostTimers() => ProgramTimers.OfDotNet();

    /// <summary>Whether it is a node's remoting, a listener of this node's web server, or an address that is allowed.</summary>
    public bool MayReach(EndPoint target)
    {
        var allowance = new Allowance([.. Config.Allowed, .. Notes.Stores]);
        if (target is not IPEndPoint ip)
        {
            return allowance.HasSocket($"{target}") || $"{target}".StartsWith(Path.GetTempPath(), StringComparison.Ordinal);
        }

        return (IPAddress.IsLoopback(ip.Address) && (Config.Ports.ContainsValue(ip.Port) || Web.Has(ip.Port)))
            || allowance.Has(ip, Notes.NamesOf(ip.Address));
    }

    /// <summary>The program's assemblies are those that its build has not taken from a package.</summary>
    private static HashSet<string> OwnAssemblyNames()
    {
        HashSet<string> names = [Assembly.GetEntryAssembly()?.GetName().Name ?? ""];
        var file = Path.ChangeExtension(Assembly.GetEntryAssembly()?.Location, ".deps.json");
        if (File.Exists(file))
        {
            using var dependencies = JsonDocument.Parse(File.ReadAllText(file));
            var libraries = dependencies.RootElement.GetProperty("libraries");
            foreach (var library in dependencies.RootElement.GetProperty("targets").EnumerateObject().SelectMany(Members))
            {
                if (libraries.GetProperty(library.Name).GetProperty("type").GetString() is "project" or "reference"
                    && library.Value.TryGetProperty("runtime", out var files))
                {
                    names.UnionWith(files.EnumerateObject().Select(assembly => Path.GetFileNameWithoutExtension(assembly.Name)));
                }
            }
        }

        names.Remove("ActorLab.Agent");
        return names;

        static IEnumerable<JsonProperty> Members(JsonProperty target) => target.Value.EnumerateObject();
    }

    private static LabStores StoresOf(AgentConfig config) =>
        LabStores.InOwnPostgres(config, isSimulated: false) ?? new(config.Folder, config.Node)
        {
            KeepsJournal = config.KeepsJournal,
            Postgres = config.Schema is null ? null : (Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!, config.Schema),
        };
}
