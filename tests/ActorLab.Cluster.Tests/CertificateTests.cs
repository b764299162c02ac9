using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport.DotNetty;

namespace ActorLab.Cluster.Tests;

/// <summary>Remoting with TLS: who has the lab's certificate gets in, and nobody else. The callers use Akka's own transport.</summary>
public sealed class CertificateTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("another certificate")]
    [InlineData("TLS without a certificate")]
    [InlineData("no TLS")]
    [Trait("Tier", "CI")]
    public async Task A_process_without_the_labs_certificate_does_not_get_in(string stranger)
    {
        using var node = Start(LabCertificate.Setup(Made("lab")), transport: typeof(SocketTransport));
        var heard = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        node.ActorOf(Props.Create(() => new Ear(heard)), "ear");
        var tls = stranger switch
        {
            "another certificate" => new DotNettySslSetup(Certificate("other"), suppressValidation: true),
            "TLS without a certificate" => new DotNettySslSetup(Certificate("other"), suppressValidation: true, requireMutualAuthentication: false),
            _ => null,
        };

        using var other = Start(tls);
        var refused = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        node.EventStream.Subscribe(node.ActorOf(Props.Create(() => new Watcher(refused))), typeof(Warning));
        Tell(other, node, "from a stranger");
        await refused.Task.WaitAsync(ToyCluster.Limit);

        using var friend = Start(LabCertificate.Setup(Path.Combine(_folder, "lab")));
        Tell(friend, node, "from a friend");

        Assert.Equal("from a friend", await heard.Task.WaitAsync(ToyCluster.Limit));
    }

    [Fact]
    public async Task A_node_outlives_a_peer_that_dies_during_the_handshake()
    {
        using var node = Start(LabCertificate.Setup(Made("lab")), transport: typeof(SocketTransport));
        using var dying = new TcpListener(IPAddress.Loopback, 0);
        dying.Start();
        var address = NodeSystem.AddressOf("127.0.0.1", ((IPEndPoint)dying.LocalEndpoint).Port, tls: true);
        node.ActorSelection($"{address}/user/ear").Tell("lost", ActorRefs.NoSender);
        (await dying.AcceptSocketAsync().WaitAsync(ToyCluster.Limit)).Dispose();

        using var friend = Start(LabCertificate.Setup(Path.Combine(_folder, "lab")));
        var heard = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        friend.ActorOf(Props.Create(() => new Ear(heard)), "ear");
        Tell(node, friend, "still here");

        Assert.Equal("still here", await heard.Task.WaitAsync(ToyCluster.Limit));
        Assert.Null(CoordinatedShutdown.Get(node).ShutdownReason);
    }

    [Fact]
    public void Only_its_user_can_read_the_certificate_and_each_lab_has_its_own()
    {
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Made("one")));
        }

        using var one = Certificate("one");
        using var two = Certificate("two");
        Assert.NotEqual(one.Thumbprint, two.Thumbprint);
    }

    [Fact]
    public void A_certificate_that_is_missing_or_damaged_is_a_sentence()
    {
        var path = Path.Combine(_folder, "damaged");
        Assert.Contains(path, Assert.Throws<NodeRefusal>(() => LabCertificate.Setup(path)).Message, StringComparison.Ordinal);
        File.WriteAllText(path, "no certificate");
        Assert.Contains(path, Assert.Throws<NodeRefusal>(() => LabCertificate.Setup(path)).Message, StringComparison.Ordinal);
        Assert.Contains("names no certificate", Assert.Throws<NodeRefusal>(() => LabCertificate.Setup(null)).Message, StringComparison.Ordinal);
    }

    private static void Tell(ActorSystem from, ActorSystem to, string text)
    {
        var address = ((ExtendedActorSystem)to).Provider.DefaultAddress;
        var protocol = ((ExtendedActorSystem)from).Provider.DefaultAddress.Protocol;
        from.ActorSelection($"{address.WithProtocol(protocol)}/user/ear").Tell(text, ActorRefs.NoSender);
    }

    private static ActorSystem Start(DotNettySslSetup? tls, Type? transport = null)
    {
        var config = ConfigurationFactory.ParseString($$"""
            akka {
              loglevel = WARNING
              loggers = []
              stdout-loglevel = OFF
              actor.provider = remote
              remote { flush-wait-on-shutdown = 100ms, shutdown-timeout = 1s }
              remote.dot-netty.tcp {
                {{(transport is null ? "" : $"transport-class = \"{transport.AssemblyQualifiedName}\"")}}
                hostname = "127.0.0.1"
                port = 0
                enable-ssl = {{(tls is null ? "off" : "on")}}
                applied-adapters = ["trttl"]
              }
            }
            """);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config));
        return ActorSystem.Create(NodeSystem.Name, tls is null ? setup : setup.And(tls));
    }

    private string Made(string name)
    {
        var path = Path.Combine(_folder, name);
        LabCertificate.Create(path);
        return path;
    }

    private X509Certificate2 Certificate(string name) => X509CertificateLoader.LoadPkcs12FromFile(Made(name), password: null);

    private sealed class Ear : ReceiveActor
    {
        public Ear(TaskCompletionSource<string> heard) => Receive<string>(text => heard.TrySetResult(text));
    }

    /// <summary>Notices that the node turned a caller away.</summary>
    private sealed class Watcher : ReceiveActor
    {
        public Watcher(TaskCompletionSource refused)
        {
            Receive<Warning>(warning => $"{warning.Message}".StartsWith("Refused a connection", StringComparison.Ordinal), _ => { refused.TrySetResult(); });
            ReceiveAny(_ => { });
        }
    }
}
