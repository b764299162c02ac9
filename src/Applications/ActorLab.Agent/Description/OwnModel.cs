using System.Collections;
using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>Asks a model what a command does. States are numbered from 0, and a command is the seed of its dice.</summary>
public sealed record ModelQuery(string Workload, int State, long Command);

public sealed record ModelAnswer(int State, string StateJson, string Command, string ReplyJson);

/// <summary>A user's model. Its code runs only in the user's process, so the lab's checker asks it step by step.</summary>
internal sealed class OwnModel(object? initial, Func<long, object?> commandOf, Func<object?, object?, (object? State, object? Reply)> apply)
{
    private static readonly JsonSerializerOptions WithTuples = new(AgentJson.Options) { IncludeFields = true };

    private readonly List<object?> _states = [initial];
    private readonly Dictionary<string, List<int>> _byJson = new() { [JsonOf(initial)] = [0] };

    /// <summary>With the name of a message's class, because <c>Granted</c> and <c>Denied</c> may have the same fields.</summary>
    public static string JsonOf(object? value)
    {
        var isMessage = value is not (null or IEnumerable) && value.GetType() is { Namespace: not "System", Name: [not '<', ..] };
        return (isMessage ? $"{value!.GetType().Name} " : "") + JsonSerializer.Serialize(value, WithTuples);
    }

    public ModelAnswer Take(ModelQuery step)
    {
        lock (_states)
        {
            var command = commandOf(step.Command);
            var (next, reply) = apply(_states[step.State], command);
            var json = JsonOf(next);
            _byJson.TryAdd(json, []);
            var number = _byJson[json].FirstOrDefault(known => AreEqual(_states[known], next), _states.Count);
            if (number == _states.Count)
            {
                _states.Add(next);
                _byJson[json].Add(number);
            }

            return new(number, json, $"{command}", JsonOf(reply));
        }
    }

    /// <summary>Equal JSON is not enough, because it leaves private fields out. To miss that two are equal only costs time.</summary>
    private static bool AreEqual(object? one, object? other) => Equals(one, other)
        || (one is IEnumerable first && other is IEnumerable second && first.Cast<object>().SequenceEqual(second.Cast<object>()));
}
