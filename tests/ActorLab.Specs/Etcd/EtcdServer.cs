using System.Diagnostics;
using ActorLab.Controller;
using ActorLab.Exhibits.Etcd;
using ActorLab.Specs.Processes;
using Google.Protobuf;

namespace ActorLab.Specs.Etcd;

/// <summary>A real etcd of one member, of a spec's own: in a temporary folder, on free ports of loopback, gone afterwards.</summary>
internal sealed class EtcdServer : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-etcd-").FullName;
    private readonly Process _process;

    private EtcdServer()
    {
        var ports = Ports.Free(2);
        var (client, peer) = (ports[0], ports[1]);
        var (own, peers) = ($"http://127.0.0.1:{client}", $"http://127.0.0.1:{peer}");
        _process = Process.Start(new ProcessStartInfo("etcd",
        [
            "--name=one", $"--data-dir={_folder}", $"--listen-client-urls={own}", $"--advertise-client-urls={own}",
            $"--listen-peer-urls={peers}", $"--initial-advertise-peer-urls={peers}", $"--initial-cluster=one={peers}", "--log-level=error",
        ])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        Client = new GrpcClient(client, "");
    }

    public GrpcClient Client { get; }

    public static async Task<EtcdServer> Start()
    {
        var server = new EtcdServer();
        try
        {
            await server.UntilReady().WaitAsync(LabProcess.StartLimit);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Forgets all revisions before this one: the lab never has them.</summary>
    public Task Compact(long revision)
    {
        var request = new MemoryStream();
        using (var output = new CodedOutputStream(request))
        {
            output.WriteTag(1, WireFormat.WireType.Varint);
            output.WriteInt64(revision);
        }

        return Client.Call("/etcdserverpb.KV/Compact", request.ToArray());
    }

    /// <summary>From here on all calls but <c>Authenticate</c> want a token, which the user <c>root</c> gets for this password.</summary>
    public async Task WantPassword(string password)
    {
        // Both requests have two texts, as one to authenticate has: a user and a password, a user and a role.
        await Client.Call("/etcdserverpb.Auth/UserAdd", new AuthenticateRequest { Name = "root", Password = password }.ToByteArray());
        await Client.Call("/etcdserverpb.Auth/UserGrantRole", new AuthenticateRequest { Name = "root", Password = "root" }.ToByteArray());
        await Client.Call("/etcdserverpb.Auth/AuthEnable", []);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        await _process.WaitForExitAsync().WaitAsync(LabProcess.EndLimit);
        _process.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task UntilReady()
    {
        var said = Task.WhenAll(_process.StandardOutput.ReadToEndAsync(), _process.StandardError.ReadToEndAsync());
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (!await IsReady())
        {
            if (_process.HasExited)
            {
                throw new InvalidOperationException($"etcd ended: {string.Join("", await said)}");
            }

            await tick.WaitForNextTickAsync();
        }
    }

    private async Task<bool> IsReady()
    {
        try
        {
            var read = new RangeRequest { Key = ByteString.CopyFromUtf8("a") };
            return (await Client.Call("/etcdserverpb.KV/Range", read.ToByteArray())).Status.StatusCode == Grpc.Core.StatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false; // it does not listen yet
        }
    }
}
