using System.Net.Sockets;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Carries the bytes between one client and its backend, and strikes them with the faults in force.</summary>
public sealed class BridgedSession(
    string node, Socket socket, Stream client, IBackend backend, Conversation conversation, DatabaseFaults faults)
{
    private const int BufferBytes = 16 << 10;

    public string Node => node;

    public Conversation Conversation => conversation;

    /// <summary>Whether an exception only says that a connection has ended.</summary>
    public static bool IsHangUp(Exception e) => e is IOException or SocketException or ObjectDisposedException;

    /// <summary>Ends when the client has gone. A backend does not learn of that through a cut, and keeps its locks.</summary>
    /// <inheritdoc cref="MessageScanner.Scan" path="/exception"/>
    public async Task CarryRequests()
    {
        var buffer = new byte[BufferBytes];
        try
        {
            while (await client.ReadAsync(buffer).ConfigureAwait(false) is > 0 and var count)
            {
                await Task.Delay(HearClient(buffer.AsSpan(0, count))).ConfigureAwait(false);
                await faults.AwaitRoute(node).ConfigureAwait(false);
                if (conversation.IsInTransaction && faults.Meet(DatabaseTrouble.BrokenTransaction, node) is not null)
                {
                    socket.Close(timeout: 0);
                    return;
                }

                await backend.Send(buffer.AsMemory(0, count)).ConfigureAwait(false);
            }
        }
        catch (Exception e) when (IsHangUp(e))
        {
            // For the backend, a reset is an end like any other.
        }
        finally
        {
            await faults.AwaitRoute(node).ConfigureAwait(false);
            backend.EndInput();
        }
    }

    /// <summary>Ends with the backend, which may outlive its client, or at a <see cref="Conversation.Shortage"/>.</summary>
    public async Task CarryAnswers()
    {
        while (conversation.Shortage is null && await backend.Receive().ConfigureAwait(false) is [_, ..] bytes)
        {
            if (HearServer(bytes) is { } committed && faults.Meet(DatabaseTrouble.LostAnswer, node) is not null)
            {
                committed.HasLostAnswer = true;
                socket.Close(timeout: 0);
                continue;
            }

            await faults.AwaitRoute(node).ConfigureAwait(false);
            try
            {
                await client.WriteAsync(bytes).ConfigureAwait(false);
            }
            catch (Exception e) when (IsHangUp(e))
            {
                // The other direction tells the backend.
            }
        }

        conversation.End();
        try
        {
            socket.Shutdown(SocketShutdown.Send); // a reset could overtake the server's last words
        }
        catch (Exception e) when (IsHangUp(e))
        {
            // The client has gone already.
        }
    }

    /// <returns>How long these bytes are held up.</returns>
    private TimeSpan HearClient(ReadOnlySpan<byte> bytes)
    {
        lock (conversation)
        {
            conversation.HearClient(bytes);
            var late = conversation.AwaitsCommit ? faults.Meet(DatabaseTrouble.LateCommit, node) : null;
            return (late ?? faults.Meet(DatabaseTrouble.Slow, node))?.Delay ?? TimeSpan.Zero;
        }
    }

    private SqlTransaction? HearServer(byte[] bytes)
    {
        lock (conversation)
        {
            return conversation.HearServer(bytes);
        }
    }
}
