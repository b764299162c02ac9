using System.Runtime.CompilerServices;
using System.Text.Json;

namespace ActorLab.Agent;

// Checks of an application's data that need no model of it. These are the ones that `lab describe` writes.
public abstract partial class ClusterApp
{
    private const int MaxLastingKeys = 50;

    /// <summary>
    /// Work that was accepted must come to an end, as after a request that answers 202 and is then polled. It is checked like
    /// <see cref="Finally"/>, for each call that returned. One that returned a status from 400 to 499 was not accepted.
    /// With such a check, calls get even numbers from 100 on. A call can use its number and the next one as keys that nothing else has.
    /// </summary>
    /// <param name="claim">Its name in the report.</param>
    /// <param name="operation">The name of an <c>Operation</c> that is declared before.</param>
    /// <param name="poll">Gets the number of a call, and asks what became of it.</param>
    /// <param name="isDone">Whether that answer is a final one.</param>
    /// <param name="condition">The compiler fills it in. Of a long answer, a verdict shows the members that it names.</param>
    protected void Eventually<T>(
        string claim, string operation, Func<AppNode, long, Task<T>> poll, Func<T, bool> isDone,
        [CallerArgumentExpression(nameof(isDone))] string condition = "") =>
        CheckCalls(claim, operation, IsAccepted, new CallCheck<T>(operation, poll, isDone, condition));

    /// <summary>Like <see cref="Eventually"/>, for what must hold after every call, even one that got no answer.</summary>
    /// <param name="claim">Its name in the report.</param>
    /// <param name="operation">The name of an <c>Operation</c> that is declared before.</param>
    /// <param name="read">Gets the number of a call, and asks for its effects.</param>
    /// <param name="holds">Whether that answer is right.</param>
    /// <param name="condition">The compiler fills it in. Of a long answer, a verdict shows the members that it names.</param>
    protected void ForEachCall<T>(
        string claim, string operation, Func<AppNode, long, Task<T>> read, Func<T, bool> holds,
        [CallerArgumentExpression(nameof(holds))] string condition = "") =>
        CheckCalls(claim, operation, _ => true, new CallCheck<T>(operation, read, holds, condition));

    /// <summary>
    /// An answer must be the same after each node has crashed and started again, one at a time. The lab tries that at the end of a run
    /// that has held, once all is quiet. It ignores the order of lists, times, and what differs between nodes or reads before the crashes.
    /// </summary>
    /// <param name="claim">Its name in the report.</param>
    /// <param name="read">Gets a key from 1 on. Its result is compared as JSON.</param>
    /// <param name="keys">How many, up to 50.</param>
    protected void SurvivesCrashes<T>(string claim, Func<AppNode, int, Task<T>> read, int keys = 1)
    {
        if (string.IsNullOrWhiteSpace(claim) || keys is < 1 or > MaxLastingKeys || _demands.Lasting.Any(other => other.Claim == claim))
        {
            throw new ArgumentException($"\"{claim}\" needs a name of its own, and 1 to {MaxLastingKeys} keys.");
        }

        int[] reads = [.. Enumerable.Range(1, keys).Select(key => AddCode(async node => await read(node, key)))];
        _demands = _demands with { Lasting = [.. _demands.Lasting, new LastingAnswer(claim, reads)] };
    }

    private static bool IsAccepted(AppOperation call) => call.IsAcknowledged
        && !(call.Reply is { ValueKind: JsonValueKind.Number } reply && reply.GetDouble() is >= 400 and < 500);

    private void CheckCalls<T>(string claim, string operation, Func<AppOperation, bool> counts, CallCheck<T> check)
    {
        if (_workloads.GetValueOrDefault(operation) is not ({ Kind: WorkloadKind.Operation } manifest, var run))
        {
            throw new ArgumentException($"\"{claim}\" is about the operation \"{operation}\": declare that before it.");
        }

        _workloads[operation] = (manifest with { HasCheckedCalls = true }, run);
        Add(new(claim, WorkloadKind.Check) { HasCheckedCalls = true },
            (node, order) => check.Run(node, Array.FindAll(order.History, call => call.Name == operation && counts(call))));
    }
}
