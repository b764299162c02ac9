using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>An operation of a scenario, with the arguments that a user gave.</summary>
public sealed record UserOperation(ScenarioEntry Scenario, OperationKind Kind, Dictionary<string, string> Arguments)
{
    public bool MayWrite { get; } = IsWrite(Scenario, Kind, Arguments);

    /// <summary>Whether it goes to the role that leads, as a change of members does. Another node may lead afterwards.</summary>
    public bool IsForLeaders => Kind.Role == Scenario.Leading?.Role;

    /// <summary>Told why an answer is late, if the lab's faults explain it.</summary>
    public Action<string>? Waiting { get; init; }

    private static bool IsWrite(ScenarioEntry scenario, OperationKind kind, Dictionary<string, string> arguments)
    {
        try
        {
            return scenario.Reads?.Invoke(kind.Build(arguments.ToMap(pair => pair.Key, pair => pair.Value))) != true;
        }
        catch (FormatException)
        {
            return false; // the node would have refused it
        }
    }
}
