namespace ActorLab.Core;

/// <summary>A state that is lost completely in a crash.</summary>
public interface IInMemory : IOnDisk<NoDisk>
{
    NoDisk IOnDisk<NoDisk>.Disk => NoDisk.Instance;
}

/// <summary>A role without a disk: after a crash it boots as it did the first time.</summary>
/// <typeparam name="TState">All of the role's state; an immutable record that is <see cref="IInMemory"/>.</typeparam>
/// <typeparam name="TMessage">The messages of the algorithm.</typeparam>
public interface IRole<TState, TMessage> : IRole<TState, NoDisk, TMessage>
    where TState : class, IOnDisk<NoDisk>
    where TMessage : class
{
    NoDisk IRole<TState, NoDisk, TMessage>.EmptyDisk => NoDisk.Instance;

    /// <summary>Returns the initial state, at the first start and after every crash.</summary>
    TState Boot(Turn<TMessage> turn);

    TState IRole<TState, NoDisk, TMessage>.Boot(NoDisk disk, Turn<TMessage> turn) => Boot(turn);
}
