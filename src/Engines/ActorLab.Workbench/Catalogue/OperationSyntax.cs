using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>How the parameters of an operation are typed.</summary>
public static class OperationSyntax
{
    /// <summary>What may be left out is a switch, unless it comes first: then its place says which it is.</summary>
    public static Parameter ParameterOf(OperationParameter parameter, int place)
    {
        if (parameter.Flag)
        {
            return Parameter.Flag(parameter.Name, parameter.Summary);
        }

        var text = parameter.Range is { } range ? Parameter.Integer(parameter.Name, parameter.Summary).Between(range.Least, range.Most)
            : !parameter.Choices.IsEmpty ? Parameter.Choice(parameter.Name, parameter.Summary, [.. parameter.Choices])
            : Parameter.Text(parameter.Name, parameter.Summary, parameter.MaxBytes) with { MayBeEmpty = !parameter.RefusesEmpty };
        return !parameter.Optional ? text : place == 0 || parameter.IsPositional ? text.Optional() : text.AsSwitch();
    }

    public static string ExampleOf(string palette, OperationKind kind) => string.Join(
        " ",
        kind.Parameters.Where(p => !p.Optional || p.Example is not null).Select(p => p.Example ?? p.Name)
            .Prepend(kind.Name).Prepend(palette));

    public static Dictionary<string, string> Arguments(OperationKind kind, CommandContext c) =>
        kind.Parameters.Where(p => c.Has(p.Name))
            .ToDictionary(p => p.Name, p => p.Flag ? "true" : p.Range is not null ? $"{c.Integer(p.Name)}" : c.Text(p.Name));
}
