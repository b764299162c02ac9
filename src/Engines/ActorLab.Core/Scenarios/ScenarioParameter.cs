using System.Globalization;

namespace ActorLab.Core;

/// <summary>What a parameter's value means.</summary>
public enum ValueKind
{
    Number,

    /// <summary>On or off.</summary>
    Switch,

    /// <summary>A set of nodes, written as one digit per node: 135 for n1, n3 and n5.</summary>
    Nodes,
}

/// <summary>A parameter of a scenario. Every value is stored as an integer, including switches and sets of nodes.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Summary">What it controls, in a few words.</param>
/// <param name="Default">The value to use if none is given.</param>
/// <param name="Least">The smallest allowed value.</param>
/// <param name="Most">The largest allowed value.</param>
public sealed record ScenarioParameter(string Name, string Summary, int Default, int Least, int Most)
{
    public ValueKind Kind { get; private init; }

    /// <summary>Creates a parameter that is either on or off.</summary>
    /// <param name="name">The name on the command line.</param>
    /// <param name="summary">What it means when on and, unless that is obvious, when off.</param>
    /// <param name="isOn">Whether it is on by default.</param>
    public static ScenarioParameter Switch(string name, string summary, bool isOn = false) =>
        new(name, summary, isOn ? 1 : 0, 0, 1) { Kind = ValueKind.Switch };

    /// <summary>Creates a parameter that selects some of a lab's nodes. Its default, 0, stands for all of them.</summary>
    public static ScenarioParameter Nodes(string name, string summary) =>
        new(name, summary, 0, 1, 987_654_321) { Kind = ValueKind.Nodes };

    /// <summary>Parses a value as users write it: a number, <c>on</c> or <c>off</c>, or node numbers such as <c>135</c>.</summary>
    /// <exception cref="FormatException">The text is not a valid value for this parameter.</exception>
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

    /// <summary>Formats a value for display: a number, <c>on</c> or <c>off</c>, or <c>all</c> for the default set of nodes.</summary>
    public string Write(int value) => Kind switch
    {
        ValueKind.Switch => value == 0 ? "off" : "on",
        ValueKind.Nodes when value == 0 => "all",
        _ => value.ToString(CultureInfo.InvariantCulture),
    };

    /// <summary>Checks that a value is allowed for this parameter.</summary>
    /// <exception cref="FormatException">The value is out of range, or names a node twice.</exception>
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

    /// <summary>The allowed values in words, for help and error messages, such as <c>1 to 5</c>.</summary>
    public string Wanted => Kind switch
    {
        ValueKind.Switch => "on or off",
        ValueKind.Nodes => $"the numbers of nodes, such as {Name}=123 for n1, n2 and n3",
        _ => $"{Least} to {Most}",
    };

    /// <summary>Returns the nodes that a value names: n1, n3 and n5 for 135.</summary>
    /// <exception cref="FormatException">The value is less than 1, or names a node twice.</exception>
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
