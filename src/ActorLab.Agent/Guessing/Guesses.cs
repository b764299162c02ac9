namespace ActorLab.Agent;

/// <summary>A guess, and what its <see cref="Guess.Code"/> does for a key.</summary>
internal sealed record SendableGuess(Guess Guess, Func<AppNode, int, Task<object>>? Send = null);

/// <summary>What <c>lab describe</c> can send to one process.</summary>
internal sealed class Guesses
{
    private readonly OrderedDictionary<string, SendableGuess> _found = [];

    /// <param name="node">The process.</param>
    /// <param name="services">Null for a program without a host.</param>
    /// <param name="order">What the lab knows of the program.</param>
    public List<Guess> Find(AppNode node, IServiceProvider? services, GuessOrder order)
    {
        var routes = services is null ? [] : RouteGuesses.Of(services);
        var messages = node.HasRegistry ? new MessageGuesses(order).Of(node.System) : [];
        foreach (var one in routes.Concat(messages))
        {
            _found.TryAdd(one.Guess.Name, one);
        }

        return [.. _found.Values.Select(one => one.Guess)];
    }

    /// <returns>The status of a route's answer, or the class of an actor's.</returns>
    /// <exception cref="OperationRefusedException">There was none. Its message is a clause that says why.</exception>
    public async Task<object> Send(AppNode node, TrialOrder order)
    {
        var send = _found.GetValueOrDefault(order.Name)?.Send ?? throw new OperationRefusedException($"{node.Name} does not have it");
        try
        {
            return await Task.Run(() => send(node, order.Key)).WaitAsync(order.Limit).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            throw new OperationRefusedException(e switch
            {
                TimeoutException or Akka.Actor.AskTimeoutException => TrialOrder.NoAnswer,
                HttpRequestException { StatusCode: { } status } => $"it answers the made-up request with {(int)status}",
                _ => $"it fails with {e.GetBaseException().GetType().Name}",
            });
        }
    }
}
