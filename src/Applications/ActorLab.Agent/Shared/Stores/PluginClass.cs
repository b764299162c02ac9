using System.Reflection;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>What the lab knows of the class that a plug-in's section names.</summary>
/// <param name="Name">Without its assembly; empty if the section names none.</param>
/// <param name="Type">Null if the program does not have it.</param>
public sealed record PluginClass(string Name, Type? Type)
{
    private const string Persistence = "Akka.Persistence";

    /// <summary>Whether it is one of Akka's own stores, which keep their data in memory or in a local folder.</summary>
    public bool IsOfAkka => Type is not null && IsAkkas(Type);

    public bool HasFolder => Bases.Any(type => IsAkkas(type) && type.Name == "LocalSnapshotStore");

    /// <summary>The class of Akka.Persistence.Sql that it is or derives from; null if there is none.</summary>
    public Type? SqlBase => Bases.FirstOrDefault(type => AssemblyOf(type) == $"{Persistence}.Sql");

    public bool IsQuery => Type?.GetInterface($"{Persistence}.Query.IReadJournalProvider") is not null;

    /// <summary>Whether it is a query plug-in that has no connection, and gets its events from the journal's actor.</summary>
    public bool AsksItsJournal => Type is not null && AssemblyOf(Type) is $"{Persistence}.Query.Sql" or $"{Persistence}.Query.InMemory"
        or $"{Persistence}.MongoDb" or $"{Persistence}.Redis" or $"{Persistence}.Azure";

    private IEnumerable<Type> Bases
    {
        get
        {
            for (var type = Type; type is not null; type = type.BaseType)
            {
                yield return type;
            }
        }
    }

    public static PluginClass In(Config section) => Named(SettingOverrides.TextAt(section, "class"));

    public static PluginClass Named(string name) => new(name.Split(',')[0].Trim(), name.Length == 0 ? null : Find(name));

    /// <summary>The most bytes that its database takes for one event or snapshot; null if the lab knows no such limit.</summary>
    public int? MaxPayloadIn(Config section) => Name switch
    {
        $"{Persistence}.Azure.Journal.AzureTableStorageJournal" => 64 * 1024, // one property of a table's row

        // One document. With legacy serialization, the driver maps the event itself, perhaps to fewer bytes.
        $"{Persistence}.MongoDb.Journal.MongoDbJournal" or $"{Persistence}.MongoDb.Snapshot.MongoDbSnapshotStore"
            when !section.GetBoolean("legacy-serialization") => 16 * 1024 * 1024,
        _ => null,
    };

    /// <summary>Whether a test has written it, to fail or to count, say. Replacing such a store would fail the test.</summary>
    public bool IsTestDouble(Config section)
    {
        if (Type is null || SettingOverrides.TextAt(section, "connection-string").Length > 0)
        {
            return false;
        }

        var borrowed = Bases.First(type => type.Assembly != Assembly.GetEntryAssembly());
        return borrowed == typeof(object) || AssemblyOf(borrowed) == "Akka" || IsAkkas(borrowed)
            || Bases.Any(type => IsAkkas(type) && !type.IsAbstract);
    }

    private static bool IsAkkas(Type type) => AssemblyOf(type) is Persistence or $"{Persistence}.TestKit";

    private static string? AssemblyOf(Type type) => type.Assembly.GetName().Name;

    private static Type? Find(string name)
    {
        try
        {
            return name.Contains(',') ? Type.GetType(name) : AssemblyFallback.OfProgram(Persistence)?.GetType(name);
        }
        catch (Exception e) when (e is IOException or TypeLoadException or ArgumentException or BadImageFormatException)
        {
            return null;
        }
    }
}
