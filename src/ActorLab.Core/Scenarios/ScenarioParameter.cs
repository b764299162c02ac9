using System.Globalization;

namespace ActorLab.Core;

/// <summary>What a parameter's value means.</summary>
public enum ValueKind
{
    Number,

    /// <summary>On or off.</summary>
    Switch,

    /// <summary>A set of nodes, by the digits of their numbers: 135 for n1, n3 and n5.</summary>
    Nodes,
}

/// <summary>What shapes a scenario. Files keep every value as a number.</summary>
/// <param name="Name">As users write it.</param>
/// <param name="Summary">What it says, in a few words.</param>
/// <param name="Default">Its value where nobody gives one.</param>
/// <param name="Least">The smallest there is.</param>
/// <param name="Most">The largest.</param>
public sealed record ScenarioParameter(string Name, string Summary, int Default, int Least, int Most)
{
    public ValueKind Kind { get; private init; }

    /// <summary>Something that a scenario has or lacks.</summary>
    /// <param name="name">As users write it.</param>
    /// <param name="summary">What it means when it is on, and, where that says too little, when it is off.</param>
    /// <param name="isOn">Whether it is, where nobody says so.</param>
    public static ScenarioParameter Switch(string name, string summary, bool isOn = false) =>
        new(name, summary, isOn ? 1 : 0, 0, 1) { Kind = ValueKind.Switch };

    /// <summary>Some of a lab's nodes; all where nobody names any.</summary>
    public static ScenarioParameter Nodes(string name, string summary) =>
        new(name, summary, 0, 1, 987_654_321) { Kind = ValueKind.Nodes };

    /// <summary>A value as users write it: a number, <c>on</c> or <c>off</c>, the numbers of nodes such as <c>135</c>.</summary>
    /// <exception cref="FormatException">It is none of this parameter: a sentence.</exception>
    public int Read(string text)
    {
        int value;
        if (Kind == ValueKind.Switch && text is "on" or "off")
        {
            value = text == "on" ? 1 : 0;
        }
        else if (!int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value))
        {
            throw new FormatException($"{Name} needs {(Kind == ValueKind.Number ? "a whole number from " : "")}{Wanted}, not \"{SafeText.Shorten(text, 60)}\".");
        }

        Check(value);
        return value;
    }

    /// <summary>A value as <see cref="Read"/> takes it.</summary>
    public string Write(int value) => Kind switch
    {
        ValueKind.Switch => value == 0 ? "off" : "on",
        ValueKind.Nodes when value == 0 => "all",
        _ => value.ToString(CultureInfo.InvariantCulture),
    };

    /// <exception cref="FormatException">It is out of range, or names a node twice: a sentence.</exception>
    public void Check(int value)
    {
        if (Kind == ValueKind.Nodes)
        {
            NodesIn(value);
        }
        else if (value < Least || value > Most)
        {
            throw new FormatException($"{Name}={value} is out of range: {Name} is {Wanted}.");
        }
    }

    /// <summary>What a value of this kind looks like.</summary>
    public string Wanted => Kind switch
    {
        ValueKind.Switch => "on or off",
        ValueKind.Nodes => $"the numbers of nodes, such as {Name}=123 for n1, n2 and n3",
        _ => $"{Least} to {Most}",
    };

    /// <summary>The nodes that a value names.</summary>
    /// <exception cref="FormatException">It names none, or one twice: a sentence.</exception>
    public Set<NodeId> NodesIn(int value)
    {
        var text = value.ToString(CultureInfo.InvariantCulture);
        return value < 1
                ? throw new FormatException($"{Name}={text} names no nodes: write their numbers, such as {Name}=123 for n1, n2 and n3.")
            : text.GroupBy(digit => digit).FirstOrDefault(same => same.Count() > 1) is { } twice
                ? throw new FormatException($"{Name}={text} names n{twice.Key} twice: write the number of each node once, such as {Name}=123 for n1, n2 and n3.")
            : text.Select(digit => new NodeId($"n{digit}")).ToSet();
    }
}
