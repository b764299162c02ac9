using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The database as a host of one run. The bridge is its process, and the real backends take their turns at virtual times. A backend that
/// has something to do gets its turn after a short delay from the seed, which decides the order of those that are woken together.
/// </summary>
internal sealed class SimulatedDatabase
{
    public const string HostName = "database.lab";

    private const int Port = 5432;
    private const int MaxDelayMicros = 200;

    private readonly World _world = World.Current;
    private readonly Dictionary<int, Backend> _backends = [];
    private readonly LockStepServer _server;
    private readonly SimulatedProcess _process;
    private int _connections;

    /// <param name="server">It is serving this run.</param>
    /// <param name="began">Told of each transaction as it begins.</param>
    public SimulatedDatabase(LockStepServer server, Action<SqlTransaction> began)
    {
        var network = SimulatedNetwork.Current;
        var address = new IPEndPoint(network.HostNamed(HostName).Address, Port);
        _server = server;
        _process = new SimulatedProcess(_world, HostName);
        _process.Ended += (_, uncaught) => _world.End(uncaught);
        Bridge = new DatabaseBridge(Connect, GiveUp) { Tls = server.Tls, Began = began, Arrived = NoteCall };
        network.Forwards.Add(new(address, "Npgsql"));
        _world.As(_process, () =>
        {
            var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

            // As a server in production is tuned to, it ends the sessions of a vanished host, and so frees their locks.
            listener.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            listener.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 5);
            listener.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 1);
            listener.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 5);
            listener.Bind(address);
            listener.Listen();
            _ = Bridge.Serve(listener, client => network.NameOf(((IPEndPoint)client.RemoteEndPoint!).Address) ?? "");
        });
    }

    public DatabaseBridge Bridge { get; }

    public bool HasBackends => _backends.Count > 0;

    public void Strike(FaultAction.Database fault) => _world.As(_process, () => Bridge.Strike(fault));

    private void GiveUp(string sentence) => _world.End(new CannotSimulate(sentence));

    private void NoteCall(SqlStatement statement)
    {
        if (_world.Cause is { Kind: ActKind.Call, Call: { Took: null } values } call)
        {
            statement.Call = call;
            values.HasSentSql = true;
        }
    }

    private Backend Connect()
    {
        if (++_connections >= LockStepBackend.MaxPids)
        {
            GiveUp($"The application has connected to the database {LockStepBackend.MaxPids:N0} times in one run: let it use a pool.");
        }

        var pid = LockStepBackend.FirstPid + _connections;
        return _backends[pid] = new Backend(this, Really(pid, () => _server.Connect(pid)) ?? throw new ProcessEnded());
    }

    /// <summary>Deals with a real backend.</summary>
    /// <returns>Null if the run is over, for that or any other reason.</returns>
    private T? Really<T>(int pid, Func<T> work)
        where T : class
    {
        try
        {
            return _world.IsOver ? null : _world.WaitOutside(work);
        }
        catch (SocketException)
        {
            GiveUp(_world.WaitOutside(_server.WhyEnded));
        }
        catch (RunawayStatement e)
        {
            var session = Bridge.SessionOf(pid);
            var statement = SafeText.Shorten($"{session?.Conversation.LastSent}".ReplaceLineEndings(" "), 200);
            GiveUp($"The statement \"{statement}\" of {session?.Node ?? "the lab"} {e.Message}.");
        }

        return null;
    }

    /// <summary>
    /// A turn is not a step, and its dice depend only on its time. So a turn in which a backend only keeps its own books changes nothing.
    /// </summary>
    private sealed class Backend(SimulatedDatabase database, LockStepBackend real) : IBackend, IKernelEvent
    {
        private readonly World _world = database._world;
        private readonly Channel<byte[]> _output = Channel.CreateUnbounded<byte[]>();
        private TimeSpan _nextTurn = TimeSpan.MaxValue;

        private ulong Draw =>
            Dice.Scramble(Dice.Scramble(_world.DiceFor(DiceStream.Database).Next() + (ulong)real.Pid) + (ulong)_world.Now.Ticks);

        public Task Send(ReadOnlyMemory<byte> bytes)
        {
            _world.Log.Mix(bytes.Span);
            real.Add(bytes.Span);
            Wake();
            return Task.CompletedTask;
        }

        public async Task<byte[]> Receive()
        {
            var bytes = await _output.Reader.ReadAsync().ConfigureAwait(false);
            _world.Log.Answers(database.Bridge.SessionOf(real.Pid)?.Conversation.LastSent ?? "", bytes);
            return bytes;
        }

        public void EndInput()
        {
            real.IsInputOver = true;
            Wake();
        }

        public void Happen()
        {
            if (_world.Now >= _nextTurn && database.Really(real.Pid, () => real.Run(World.Epoch + _world.Now, Draw | 1)) is { } turn)
            {
                _nextTurn = TimeSpan.MaxValue;
                _world.As(database._process, () => Follow(turn));
            }
        }

        private void Follow(BackendTurn turn)
        {
            if (turn.Output.Length > 0)
            {
                _output.Writer.TryWrite(turn.Output.ToArray());
            }

            foreach (var pid in turn.Signalled)
            {
                database._backends.GetValueOrDefault(pid)?.Wake();
            }

            if (turn.WakesAt is { } time)
            {
                WakeAt(time - World.Epoch);
            }

            if (turn.WaitsForLock)
            {
                // By then the bridge has heard the answers to the statements before the one that waits.
                var soon = TimeSpan.FromMicroseconds(MaxDelayMicros);
                _world.After(soon, database._process, () => _ = database.Bridge.NoteBlockers(real.Pid));
            }

            if (turn.HasExited)
            {
                database._backends.Remove(real.Pid);
                _output.Writer.TryWrite([]);
                using var outside = new HookSwitch.Off();
                real.Dispose();
            }
        }

        private void Wake() => WakeAt(_world.Now + TimeSpan.FromMicroseconds(1 + (long)(Draw % MaxDelayMicros)));

        private void WakeAt(TimeSpan time)
        {
            if (time < _nextTurn && database._backends.ContainsKey(real.Pid))
            {
                _nextTurn = time;
                _world.Schedule(time - _world.Now, this);
            }
        }
    }
}
