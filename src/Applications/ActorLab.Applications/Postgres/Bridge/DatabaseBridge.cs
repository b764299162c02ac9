using System.Collections.Immutable;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// Stands between the nodes and the lab's PostgreSQL. It lets any user into any database, and strikes the faults. It is ordinary code on
/// ordinary sockets, so the same bridge serves real processes and runs inside a simulation.
/// </summary>
/// <param name="connect">Starts a backend.</param>
/// <param name="giveUp">Told why the run cannot be judged.</param>
public sealed class DatabaseBridge(Func<IBackend> connect, Action<string> giveUp)
{
    private readonly DatabaseAdmin _admin = new(connect, why => giveUp($"The lab's PostgreSQL cannot serve the application: {why}."));
    private ImmutableList<BridgedSession> _sessions = [];

    public DatabaseFaults Faults { get; } = new();

    /// <summary>What clients must know; null to accept any.</summary>
    public string? Password { get; init; }

    /// <summary>Null to refuse TLS.</summary>
    public SslServerAuthenticationOptions? Tls { get; init; }

    /// <summary>Told of each transaction as it begins.</summary>
    public Action<SqlTransaction> Began { get; init; } = _ => { };

    /// <summary>Told of each statement as it arrives.</summary>
    public Action<SqlStatement>? Arrived { get; init; }

    /// <summary>The process ids of the clients' backends that have not ended.</summary>
    public IEnumerable<int> Pids => _sessions.Select(session => session.Conversation.Backend.Pid).Where(pid => pid > 0);

    /// <summary>Serves the clients of a listener, until that is closed.</summary>
    public async Task Serve(Socket listener, Func<Socket, string> nodeOf)
    {
        while (true)
        {
            var socket = await listener.AcceptAsync().ConfigureAwait(false);
            _ = Serve(socket, nodeOf(socket));
        }
    }

    public void Strike(FaultAction.Database fault)
    {
        Faults.Set(fault);
        if (fault is { Trouble: DatabaseTrouble.Restart, IsOver: false })
        {
            var struck = _sessions.Where(session => Faults.Meet(fault.Trouble, session.Node) is not null);
            _ = _admin.Terminate(struck.Select(session => session.Conversation.Backend.Pid));
        }
    }

    /// <returns>Null if no client has this backend.</returns>
    public BridgedSession? SessionOf(int pid) => _sessions.Find(session => session.Conversation.Backend.Pid == pid);

    /// <summary>Finds out whom a backend is waiting for, and notes that with its statement.</summary>
    public async Task NoteBlockers(int pid)
    {
        if (SessionOf(pid)?.Conversation.Running() is { } statement)
        {
            var blockers = await _admin.BlockersOf(pid).ConfigureAwait(false);
            statement.Blockers.AddRange(blockers.Select(other => SessionOf(other)?.Conversation.Transaction).OfType<SqlTransaction>());
        }
    }

    private async Task Serve(Socket socket, string node)
    {
        var isOfApplication = Password is null;
        try
        {
            socket.NoDelay = true;
            await Faults.AwaitRoute(node).ConfigureAwait(false);
            var greeting = await Greeting.Read(socket, Tls).ConfigureAwait(false);
            if (greeting.Cancels is { } target)
            {
                await Cancel(target).ConfigureAwait(false);
            }
            else if (Password is not null && !await greeting.Knows(Password).ConfigureAwait(false))
            {
                await greeting.Refuse("28P01", "password authentication failed").ConfigureAwait(false);
            }
            else if (Faults.Meet(DatabaseTrouble.Restart, node) is not null)
            {
                await greeting.Refuse("57P03", "the database system is starting up").ConfigureAwait(false);
            }
            else
            {
                isOfApplication = true;
                await Carry(socket, node, greeting).ConfigureAwait(false);
            }
        }
        catch (InvalidDataException e) when (isOfApplication)
        {
            giveUp($"{node} sends the database {e.Message}, which the lab does not know: use a client of PostgreSQL's protocol 3.");
        }
        catch (Exception e) when (BridgedSession.IsHangUp(e) || e is AuthenticationException or InvalidDataException)
        {
            // It went away before it had a backend, or is a stranger.
        }
        catch (Exception e)
        {
            giveUp($"The lab's own connection to PostgreSQL has failed: {e}"); // the application must not get the blame
        }
        finally
        {
            socket.Dispose();
        }
    }

    private Task Cancel((int Pid, int Key) target) =>
        SessionOf(target.Pid)?.Conversation.Backend == target ? _admin.Cancel(target.Pid) : Task.CompletedTask;

    private async Task Carry(Socket socket, string node, Greeting greeting)
    {
        await _admin.Provide(greeting.User, greeting.Database).ConfigureAwait(false);
        var backend = connect();
        var conversation = new Conversation(node, Began) { Arrived = Arrived };
        var session = new BridgedSession(node, socket, greeting.Client, backend, conversation, Faults);
        ImmutableInterlocked.Update(ref _sessions, all => all.Add(session));
        await backend.Send(PostgresMessages.WithLength(greeting.Body)).ConfigureAwait(false);
        var requests = session.CarryRequests();
        await session.CarryAnswers().ConfigureAwait(false);
        ImmutableInterlocked.Update(ref _sessions, all => all.Remove(session));
        if (session.Conversation.Shortage is { } shortage)
        {
            giveUp($"The lab's PostgreSQL has run out of room ({shortage}): store less, or name a folder with more room in TMPDIR.");
        }

        await requests.ConfigureAwait(false);
    }
}
