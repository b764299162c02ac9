using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport.DotNetty;

namespace ActorLab.Cluster;

/// <summary>Mutual TLS with the certificate and the validator of <see cref="LabCertificate"/>.</summary>
internal sealed class SocketTls
{
    private readonly SslStreamCertificateContext _certificate;
    private readonly CertificateValidationCallback _validate;
    private readonly ILoggingAdapter _log;

    public SocketTls(ActorSystem system, ILoggingAdapter log)
    {
        if (system.Settings.Setup.Get<DotNettySslSetup>() is not { HasValue: true, Value: { CustomValidator: { } validate } setup })
        {
            throw new ConfigurationException($"{NodeSystem.TlsKey} is on, but the actor system was not given the lab's certificate.");
        }

        (_certificate, _validate, _log) = (SslStreamCertificateContext.Create(setup.Certificate, null, offline: true), validate, log);
    }

    public async Task<Stream> Secure(Stream plain, AkkaAddress peer, bool isServer, CancellationToken deadline)
    {
        var stream = new SslStream(
            plain, leaveInnerStreamOpen: false, (_, shown, chain, errors) => _validate(shown as X509Certificate2, chain, $"{peer}", errors, _log));

        // A peer's certificate must not make this node fetch anything.
        var offline = new X509ChainPolicy { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };
        await (isServer
            ? stream.AuthenticateAsServerAsync(
                new() { ServerCertificateContext = _certificate, ClientCertificateRequired = true, CertificateChainPolicy = offline }, deadline)
            : stream.AuthenticateAsClientAsync(
                new() { ClientCertificateContext = _certificate, TargetHost = NodeSystem.Name, CertificateChainPolicy = offline }, deadline))
            .ConfigureAwait(false);
        return stream;
    }
}
