using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>
/// The settings of an actor system, which ask a <see cref="StoreGuard"/> whenever a plug-in starts. Settings that the program adds
/// later are fallbacks of these, so they pass through here too.
/// </summary>
internal sealed class GuardedConfig(Config inner, StoreGuard guard) : Config(inner, inner.Fallback)
{
    private const string JournalDefaults = "akka.persistence.journal-plugin-fallback";
    private const string SnapshotDefaults = "akka.persistence.snapshot-store-plugin-fallback";

    private readonly Config _inner = inner;

    public StoreGuard Guard => guard;

    public override Config WithFallback(Config fallback) => new GuardedConfig(_inner.WithFallback(fallback), guard);

    /// <summary>What cannot be a plug-in's section stays a plain one, which a program can put into a message.</summary>
    public override Config? GetConfig(string path)
    {
        var section = _inner.GetConfig(path);
        var mayBePlugin = section is not null && (path is JournalDefaults or SnapshotDefaults || section.HasPath("class"));
        return mayBePlugin ? new Section(guard.IfQuery(path, section!, _inner), path, guard) : section;
    }

    /// <summary>Akka starts a store by giving its section the defaults of its kind. That tells a store from any other section.</summary>
    private sealed class Section(Config plain, string path, StoreGuard guard) : Config(plain, plain.Fallback)
    {
        private Config Plain { get; } = plain;

        private string Path => path;

        public override Config WithFallback(Config fallback) => fallback is Section { Path: JournalDefaults or SnapshotDefaults } defaults
            ? guard.Start(path, Plain.WithFallback(defaults.Plain), isJournal: defaults.Path == JournalDefaults)
            : Plain.WithFallback(fallback);
    }
}
