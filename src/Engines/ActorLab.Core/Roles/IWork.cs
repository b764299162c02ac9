namespace ActorLab.Core;

/// <summary>
/// A long computation, such as the search for a nonce, represented as data: either the work that remains or the result. Implement it as an
/// immutable record that MemoryPack can serialize. The result must depend only on the record's contents, not on clocks, randomness or
/// mutable state.
/// </summary>
public interface IWork
{
    /// <summary>Identifies the work within its role. Computations that run at the same time need different names.</summary>
    string Name => GetType().Name;

    /// <summary>Whether the computation has finished, in which case this record holds the result.</summary>
    bool IsDone { get; }

    /// <summary>Runs one slice of the computation, ideally about a millisecond long.</summary>
    /// <returns>The remaining work, or the finished result.</returns>
    IWork Continue();
}

/// <summary>A role that runs long computations in the background: see <see cref="Turn{TMessage}.Start(IWork)"/>.</summary>
/// <typeparam name="TState">The role's state.</typeparam>
/// <typeparam name="TWork">The record that represents the computation and its result.</typeparam>
/// <typeparam name="TMessage">The messages of the algorithm.</typeparam>
public interface IWorks<TState, TWork, TMessage>
    where TState : class
    where TWork : class, IWork
    where TMessage : class
{
    /// <summary>The first byte of a serialized result. It must differ from the union tag of every message that the role receives.</summary>
    byte WorkTag => 248;

    /// <summary>Handles the result of a computation that this role started and did not cancel, and returns the next state.</summary>
    TState Finish(TState state, TWork done, Turn<TMessage> turn);
}

/// <summary>Runs an <see cref="IWork"/> to completion.</summary>
public static class WorkEnds
{
    /// <summary>Runs the work until it is done, and returns the result and the number of slices it took.</summary>
    /// <param name="work">The work to run.</param>
    /// <param name="most">The maximum number of slices that it may take.</param>
    /// <returns>Null if the work is not done within that many slices.</returns>
    public static (IWork Done, long Slices)? End(this IWork work, long most)
    {
        for (var slices = 0L; slices <= most; slices++)
        {
            if (work.IsDone)
            {
                return (work, slices);
            }

            work = work.Continue();
        }

        return null;
    }
}
