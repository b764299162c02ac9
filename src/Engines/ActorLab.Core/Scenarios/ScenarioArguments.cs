using System.Globalization;

namespace ActorLab.Core;

/// <summary>The values of a scenario's parameters, with defaults filled in.</summary>
public sealed class ScenarioArguments
{
    private readonly Map<string, int> _values;

    /// <summary>Validates the given values and fills in the defaults for the rest.</summary>
    /// <exception cref="FormatException">A name is unknown, or a value is out of range. The message says what is allowed.</exception>
    public ScenarioArguments(string family, Seq<ScenarioParameter> known, Map<string, int> given)
    {
        foreach (var (name, value) in given)
        {
            var parameter = known.FirstOrDefault(p => p.Name == name) ?? throw new FormatException(
                $"{family} has no parameter '{name}'. It has: {string.Join(", ", known.Select(p => p.Name))}.");
            parameter.Check(value);
        }

        _values = known.ToMap(p => p.Name, p => given.FindOr(p.Name, p.Default));
    }

    private ScenarioArguments(Map<string, int> values) => _values = values;

    public int this[string name] => _values[name];

    /// <summary>Whether the switch parameter with this name is on.</summary>
    public bool IsOn(string name) => _values[name] != 0;

    /// <summary>Parses parameter values written as on the command line, such as <c>servers=3 terms=1</c>.</summary>
    /// <exception cref="FormatException">An item is not of the form <c>name=number</c>, or a name appears twice.</exception>
    public static Map<string, int> Read(string values)
    {
        var read = Map<string, int>.Empty;
        foreach (var pair in values.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            read = pair.Split('=') is [{ Length: > 0 } name, var text] && !read.ContainsKey(name)
                && int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                ? read.Set(name, number)
                : throw new FormatException($"'{pair}' is not a valid parameter setting: write each once, as a name and a number, such as servers=3.");
        }

        return read;
    }

    /// <summary>Returns a copy with one value replaced. The new value is not checked against the parameter's range.</summary>
    public ScenarioArguments With(string name, int value) => new(_values.Set(name, value));
}
