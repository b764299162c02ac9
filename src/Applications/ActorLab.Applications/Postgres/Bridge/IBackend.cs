namespace ActorLab.Applications;

/// <summary>The server's process for one connection, in real time or in lock step.</summary>
public interface IBackend
{
    /// <summary>What is sent to a backend that has ended is dropped.</summary>
    Task Send(ReadOnlyMemory<byte> bytes);

    /// <returns>Nothing once it has ended.</returns>
    Task<byte[]> Receive();

    /// <summary>Its client has gone. It notices that when it has dealt with all that was sent.</summary>
    void EndInput();
}
