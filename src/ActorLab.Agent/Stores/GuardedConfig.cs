using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>
/// The settings of an actor system, which ask a <see cref="StoreGuard"/> whenever a plug-in starts. Settings that the program adds
/// later are fallbacks of these, so they pass through here too.
/// </summary>
internal sealed class GuardedConfig(Config inner, StoreGuard guard) : Config(inner, inner.Fallback)
{
    private readonly Config _inner = inner;

    public StoreGuard Guard => guard;

    public override Config WithFallback(Config fallback) => new GuardedConfig(_inner.WithFallback(fallback), guard);

    public override Config? GetConfig(string path) =>
        _inner.GetConfig(path) is { } section ? new Section(guard.IfQuery(path, section, _inner), path, guard) : null;

    /// <summary>Akka starts a store by giving its section the defaults of its kind. That tells a store from any other section.</summary>
    private sealed class Section(Config inner, string path, StoreGuard guard) : Config(inner, inner.Fallback)
    {
        private string Path => path;

        public override Config WithFallback(Config fallback) => (fallback as Section)?.Path switch
        {
            "akka.persistence.journal-plugin-fallback" => guard.Start(path, base.WithFallback(fallback), isJournal: true),
            "akka.persistence.snapshot-store-plugin-fallback" => guard.Start(path, base.WithFallback(fallback), isJournal: false),
            _ => base.WithFallback(fallback),
        };
    }
}
