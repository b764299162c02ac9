using Garnet;
using Garnet.networking;
using Garnet.server;
using Garnet.server.Auth;
using Garnet.server.Auth.Settings;

namespace ActorLab.RedisServer;

/// <summary>Garnet as a library. It never listens, and is only used under <see cref="Server.Gate"/>.</summary>
internal sealed class GarnetStore() : GarnetServer(Settings, authenticationSettingsOverride: new AnyPassword())
{
    /// <summary>Garnet drops its oldest keys when its memory is full. This much can be written well before that.</summary>
    public const long MaxWrittenBytes = 1L << 30;

    private static readonly string[] Settings =
        ["--bind", "127.0.0.1", "--lua", "-q", "--memory", "8g", "--page", "1m", "--index", "256k", "--pubsub-pagesize", "1m"];

    public IMessageConsumer Open(INetworkSender sender) =>
        storeWrapper.Servers[0].GetSessionProviders()[WireFormat.ASCII].GetSession(WireFormat.ASCII, sender);
}

/// <summary>Accepts any password, and also none, so that an application can keep its connection string.</summary>
internal sealed class AnyPassword : IAuthenticationSettings, IGarnetAuthenticator
{
    public bool IsAuthenticated => true;

    public bool CanAuthenticate => true;

    public bool HasACLSupport => false;

    public bool Authenticate(ReadOnlySpan<byte> password, ReadOnlySpan<byte> username) => true;

    public IGarnetAuthenticator CreateAuthenticator(StoreWrapper storeWrapper) => this;

    public void Dispose()
    {
    }
}
