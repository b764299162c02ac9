using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>Asks what became of each call of an operation. The lab repeats a check that fails, until the time to recover is up.</summary>
/// <param name="operation">Its name.</param>
/// <param name="read">Gets the number of a call.</param>
/// <param name="holds">Whether an answer is right.</param>
/// <param name="condition">The code of that test. Of a long answer, the members that it names are shown.</param>
internal sealed class CallCheck<T>(string operation, Func<AppNode, long, Task<T>> read, Func<T, bool> holds, string condition = "")
{
    /// <summary>Each read may start an entity, and hundreds of those in a row would outlast the check's time.</summary>
    private const int MaxAtOnce = 8;

    /// <summary>It is asked about first in the next attempt.</summary>
    private long? _lastWrong;

    /// <summary>Until it has, a read that fails may be a mistake of the description.</summary>
    private bool _hasReadAny;

    /// <returns>A sentence on what is wrong, <see cref="NoEvidence"/>, or null if the check holds.</returns>
    public async Task<object?> Run(AppNode node, AppOperation[] calls)
    {
        var numbers = Array.ConvertAll(calls, call => call.Number);
        long[][] batches = [Array.FindAll(numbers, number => number == _lastWrong), .. numbers.Chunk(MaxAtOnce)];
        foreach (var batch in batches)
        {
            var mistakes = await Task.WhenAll(batch.Select(number => MistakeOf(node, number)));
            if (Array.FindIndex(mistakes, mistake => mistake is not null) is >= 0 and var place)
            {
                _lastWrong = batch[place];
                return $"After {operation} {batch[place]}, {mistakes[place]}";
            }
        }

        return calls.Length == 0 ? new NoEvidence($"No call of {operation} counts, so there was nothing to check.") : null;
    }

    private async Task<string?> MistakeOf(AppNode node, long number)
    {
        try
        {
            var answer = await read(node, number);
            _hasReadAny = true;
            return holds(answer)
                ? null
                : $"the answer stays {AnswerExcerpt.Of(JsonSerializer.SerializeToNode<object?>(answer, AgentJson.Options), condition)}.";
        }
        catch (Exception error) when (error is HttpRequestException or TimeoutException or Akka.Actor.AskTimeoutException && _hasReadAny)
        {
            return $"no answer comes any more. {error.Message}";
        }
    }
}
