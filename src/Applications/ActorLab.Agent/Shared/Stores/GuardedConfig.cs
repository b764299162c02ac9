using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>
/// The settings of an actor system, which ask a <see cref="StoreGuard"/> whenever a plug-in starts. Settings that the program adds
/// later are fallbacks of these, so they pass through here too.
/// </summary>
internal sealed class GuardedConfig : Config
{
    private const string JournalDefaults = "akka.persistence.journal-plugin-fallback";
    private const string SnapshotDefaults = "akka.persistence.snapshot-store-plugin-fallback";

    private readonly Config? _plain;

    /// <summary>The path of this section; null for the whole settings.</summary>
    private readonly string? _path;

    /// <summary>For a serializer, if a program puts settings into a message. That copy is a plain one.</summary>
    public GuardedConfig()
    {
    }

    public GuardedConfig(Config plain, StoreGuard guard, string? path = null)
        : base(plain, plain.Fallback) => (_plain, Guard, _path) = (plain, guard, path);

    internal StoreGuard? Guard { get; }

    public override Config? GetConfig(string path)
    {
        var section = base.GetConfig(path);
        if (Guard is null || _path is not null || section is null)
        {
            return section;
        }

        var mayBePlugin = path is JournalDefaults or SnapshotDefaults || section.HasPath("class");
        return mayBePlugin ? new GuardedConfig(Guard.IfQuery(path, section, _plain!), Guard, path) : section;
    }

    public override Config WithFallback(Config fallback)
    {
        if (Guard is null || _plain is null)
        {
            return base.WithFallback(fallback);
        }

        if (_path is null)
        {
            return new GuardedConfig(_plain.WithFallback(fallback), Guard);
        }

        // Akka starts a store by giving its section the defaults of its kind. That tells a store from any other section.
        return fallback is GuardedConfig { _path: JournalDefaults or SnapshotDefaults } defaults
            ? Guard.Start(_path, _plain.WithFallback(defaults._plain), isJournal: defaults._path == JournalDefaults)
            : _plain.WithFallback(fallback);
    }
}
