namespace ActorLab.Console;

/// <summary>
/// The palettes of one lab. Host and client look commands up through it, so both answer an unknown name with the same
/// sentence.
/// </summary>
public sealed class PaletteSet
{
    /// <summary>Switches of <c>pbm</c> itself, which no command may take for its own.</summary>
    public static IReadOnlyList<string> ReservedSwitches { get; } =
        ["json", "help", "token-file", "allow-remote", "keep-going"];

    /// <summary>What the prompt itself understands: no palette may have such a name.</summary>
    public static IReadOnlyList<string> PromptWords { get; } = ["help", "exit", "quit", "clear"];

    /// <summary>Commands of the program <c>lab</c> that users also try here.</summary>
    private static readonly string[] LabWords = ["up", "down", "check", "simulate", "replay", "judge", "mutants", "diagram", "bench", "experiment", "learn"];

    public PaletteSet(IReadOnlyList<Palette> palettes)
    {
        Palettes = palettes;
        RequireDistinct(palettes.Select(p => p.Name), "palette");
        foreach (var palette in palettes)
        {
            RequireName(palette.Name, PromptWords);
            RequireDistinct(palette.Commands.Select(c => c.Name), $"command of {palette.Name}");
            foreach (var command in palette.Commands)
            {
                RequireName(command.Name, ["help"]);
                RequireParameters(palette, command);
            }
        }
    }

    public IReadOnlyList<Palette> Palettes { get; }

    /// <exception cref="BadInput">There is no such palette.</exception>
    public Palette Find(string palette) =>
        Palettes.FirstOrDefault(p => p.Name == palette)
        ?? Palettes.FirstOrDefault(p => p.Aliases?.Contains(palette, StringComparer.OrdinalIgnoreCase) == true)
        ?? throw new BadInput(LabWords.Contains(palette) ? $"Unknown palette \"{palette}\". Did you mean lab {palette}, in the shell?"
            : Elsewhere("palette", palette) ?? Suggest.Unknown("palette", palette, Palettes.Select(p => p.Name)));

    /// <exception cref="BadInput">There is no such palette, or it has no such command.</exception>
    public (Palette Palette, Command Command) Find(string palette, string command)
    {
        var found = Find(palette);
        if (found.Commands.FirstOrDefault(c => c.Name == command) is { } known)
        {
            return (found, known);
        }

        var (what, names) = ($"{palette} command", found.Commands.Select(c => c.Name).ToList());
        throw new BadInput(Suggest.Synonym(command, names) is null && Elsewhere(what, command) is { } other
            ? $"{other} Known: {string.Join(", ", names)}."
            : Suggest.Unknown(what, command, names));
    }

    public static bool IsName(string name) => name is [>= 'a' and <= 'z', ..] and { Length: <= 40 }
        && name.All(letter => letter is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-');

    /// <summary>A sentence if a word is the command of some palettes; otherwise null.</summary>
    private string? Elsewhere(string what, string word) =>
        Palettes.Where(p => p.Commands.Any(c => c.Name == word)).Select(p => $"{p.Name} {word}").ToList() is { Count: > 0 } commands
            ? $"Unknown {what} \"{word}\". Did you mean {string.Join(" or ", commands)}?"
            : null;

    private static void RequireParameters(Palette palette, Command command)
    {
        RequireDistinct(command.Parameters.Select(p => p.Name), $"parameter of {palette.Name} {command.Name}");
        var optionalSeen = false;
        foreach (var parameter in command.Parameters)
        {
            RequireName(parameter.Name, ReservedSwitches);
            if (!parameter.Positional)
            {
                continue;
            }

            if (optionalSeen && parameter.Mandatory)
            {
                throw new ArgumentException($"{palette.Name} {command.Name}: the mandatory {parameter.Name} cannot follow an optional parameter.");
            }

            optionalSeen |= !parameter.Mandatory;
        }
    }

    private static void RequireName(string name, IEnumerable<string> reserved)
    {
        if (!IsName(name))
        {
            throw new ArgumentException($"\"{name}\" cannot be typed as a name: use lower-case letters, digits and hyphens.");
        }

        if (reserved.Contains(name))
        {
            throw new ArgumentException($"\"{name}\" belongs to pbm itself: choose another name.");
        }
    }

    private static void RequireDistinct(IEnumerable<string> names, string what)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var name in names)
        {
            if (!seen.Add(name))
            {
                throw new ArgumentException($"Two definitions share one name: {what} \"{name}\".");
            }
        }
    }
}
