using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>The lab's PostgreSQL for one run on processes. Each node has its own port of the bridge, which tells them apart.</summary>
public sealed class ProcessDatabase : IDisposable
{
    private readonly Dictionary<string, Socket> _listeners = [];
    private readonly PostgresProcess _server;
    private volatile string? _trouble;

    /// <param name="template">What it starts from.</param>
    /// <param name="isSetUp">Whether it changes the template itself. Call <see cref="ShutDown"/> then.</param>
    /// <exception cref="CommandFailed">It does not start.</exception>
    public ProcessDatabase(PostgresTemplate template, bool isSetUp = false)
    {
        var data = isSetUp ? template.Data : Path.Combine(Path.GetDirectoryName(template.Data)!, "run");
        try
        {
            PostgresFiles.Mirror(template.Data, data);
            _server = PrivatePostgres.Start(data, ServerPace.Real);
        }
        catch (IOException e)
        {
            throw new CommandFailed($"The lab's PostgreSQL could not be set up. {e.Message}");
        }

        Bridge = new(() => new Backend(_server.Connect()), why => _trouble ??= why) { Password = RandomNumberGenerator.GetHexString(32) };
    }

    public DatabaseBridge Bridge { get; }

    /// <summary>Why the run cannot be judged; null if it can.</summary>
    public string? Trouble => _trouble ?? (_server.HasEnded ? _server.WhyEnded() : null);

    /// <summary>The value of <see cref="PostgresAddress.Variable"/> for a node.</summary>
    public string AddressFor(string node)
    {
        lock (_listeners)
        {
            if (!_listeners.TryGetValue(node, out var listener))
            {
                listener = _listeners[node] = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
                listener.Listen();
                _ = Bridge.Serve(listener, _ => node);
            }

            return PostgresAddress.Of("127.0.0.1", ((IPEndPoint)listener.LocalEndPoint!).Port, Bridge.Password!);
        }
    }

    /// <summary>Ends it in order, so that its data can be copied.</summary>
    /// <exception cref="CommandFailed">It has died.</exception>
    public void ShutDown()
    {
        try
        {
            _server.ShutDown();
        }
        catch (IOException e)
        {
            throw new CommandFailed(e.Message);
        }
    }

    public void Dispose()
    {
        foreach (var listener in _listeners.Values)
        {
            listener.Dispose();
        }

        // A backend that is computing does not notice that its server has died.
        foreach (var orphan in _server.HasEnded ? Bridge.Pids : [])
        {
            Posix.Quit(orphan);
        }

        Bridge.Faults.Clear();
        _server.Dispose();
    }

    /// <summary>Only <see cref="Receive"/> reports its end.</summary>
    private sealed class Backend(Socket socket) : IBackend
    {
        private readonly byte[] _buffer = new byte[64 << 10];

        public Task Send(ReadOnlyMemory<byte> bytes) => OrZero(() => socket.SendAsync(bytes));

        public async Task<byte[]> Receive()
        {
            var count = await OrZero(() => socket.ReceiveAsync(_buffer.AsMemory())).ConfigureAwait(false);
            if (count == 0)
            {
                socket.Dispose();
            }

            return _buffer[..count];
        }

        public void EndInput()
        {
            try
            {
                socket.Shutdown(SocketShutdown.Send);
            }
            catch (Exception e) when (BridgedSession.IsHangUp(e))
            {
                // It has ended first.
            }
        }

        private static async Task<int> OrZero(Func<ValueTask<int>> transfer)
        {
            try
            {
                return await transfer().ConfigureAwait(false);
            }
            catch (Exception e) when (BridgedSession.IsHangUp(e))
            {
                return 0;
            }
        }
    }
}
