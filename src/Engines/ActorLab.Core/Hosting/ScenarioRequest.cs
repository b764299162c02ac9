using System.Globalization;

namespace ActorLab.Core;

/// <summary>The nodes' settings, which an algorithm reads by their full keys.</summary>
public interface ISettings
{
    /// <summary>Reads a duration.</summary>
    /// <exception cref="FormatException">The setting is missing, or is not a duration.</exception>
    TimeSpan Time(string key);

    /// <summary>Reads a size, in bytes.</summary>
    /// <exception cref="FormatException">The setting is missing, or is not a size.</exception>
    long Bytes(string key);

    /// <summary>Reads an integer.</summary>
    /// <exception cref="FormatException">The setting is missing, or is not a number.</exception>
    int Number(string key);

    /// <summary>Reads an on/off setting.</summary>
    /// <exception cref="FormatException">The setting is missing, or is neither on nor off.</exception>
    bool Switch(string key);
}

/// <summary>The inputs from which a <see cref="ClusterForm"/> builds its scenario.</summary>
/// <param name="Nodes">All the lab's nodes, sorted by name.</param>
/// <param name="Parameters">The parameter values that were given; the rest keep their defaults.</param>
/// <param name="Settings">The nodes' settings.</param>
public sealed record ScenarioRequest(Seq<NodeId> Nodes, Map<string, int> Parameters, ISettings Settings)
{
    public ScenarioRequest(IEnumerable<string> nodes, IEnumerable<KeyValuePair<string, int>> parameters, ISettings settings)
        : this([.. nodes.Select(node => new NodeId(node))], parameters.ToMap(pair => pair.Key, pair => pair.Value), settings)
    {
    }

    /// <summary>
    /// Returns the nodes that a parameter names, such as n1, n3 and n5 for 135, or all nodes if the parameter was not given.
    /// </summary>
    /// <exception cref="FormatException">The value is less than 1, or names a node twice.</exception>
    public Set<NodeId> NodesOf(string parameter) =>
        Parameters.TryGetValue(parameter, out var digits) ? ScenarioParameter.Nodes(parameter, "").NodesIn(digits) : Nodes.ToSet();

    /// <summary>Encodes node names as the number that <see cref="NodesOf"/> reads: 135 for n1, n3 and n5.</summary>
    public static int NumberOf(IEnumerable<string> nodes) =>
        int.Parse(string.Concat(nodes.Order(StringComparer.Ordinal).Select(node => node[1..])), CultureInfo.InvariantCulture);
}
