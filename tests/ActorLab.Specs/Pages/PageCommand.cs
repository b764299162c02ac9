using System.Text.RegularExpressions;

namespace ActorLab.Specs.Pages;

/// <summary>Where a reader types a command.</summary>
internal enum Place
{
    /// <summary>In bash, behind <c>$</c>.</summary>
    Shell,

    /// <summary>At the prompt of a lab, behind <c>pbm&gt;</c>.</summary>
    Prompt,
}

/// <summary>A line of a page.</summary>
/// <param name="Number">Counted from 1.</param>
/// <param name="Text">Without what stands before the whole block.</param>
internal sealed record PageLine(int Number, string Text);

/// <summary>A command that a page tells its reader to type, and what the page says comes of it.</summary>
internal sealed partial record PageCommand(Place Place, PageLine Line)
{
    /// <summary>What is typed, over several lines of the page where it is continued.</summary>
    public required string Text { get; init; }

    public int Exit { get; init; }

    /// <summary>Too long for every build: typed weekly.</summary>
    public bool IsLong { get; init; }

    /// <summary>Wants a clone of its own, in which it builds: typed weekly.</summary>
    public bool WantsClone { get; init; }

    /// <summary>The build types it anyway, and a test that did so would run itself.</summary>
    public bool IsTypedByBuild { get; init; }

    /// <summary>A program that not every machine has; null for none.</summary>
    public string? Program { get; init; }

    /// <summary>Parts of its output, in the order of the page.</summary>
    public List<IReadOnlyList<PageLine>> Shown { get; } = [];

    public bool StartsLab => Place == Place.Shell && LabUp.IsMatch(Text);

    /// <summary>Whether it keeps its terminal, so that a reader goes on in another one or at the prompt.</summary>
    public bool KeepsTerminal => StartsLab && !Text.Contains("--detach", StringComparison.Ordinal);

    /// <summary>Whether it speaks to the lab that runs, or reads what that left.</summary>
    public bool WantsLab => Place == Place.Prompt || NearLab.IsMatch(Text);

    /// <summary>Why it is not typed now, or null.</summary>
    public string? WhyLeft(bool typesLong) =>
        IsTypedByBuild ? "typed by the build itself"
        : !typesLong && (IsLong || WantsClone) ? "for the weekly run"
        : Program is not null && !IsInstalled(Program) ? $"without {Program}"
        : null;

    private static bool IsInstalled(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Any(folder => File.Exists(Path.Combine(folder, program)));

    [GeneratedRegex(@"^(lab|dotnet run .* --) up\b")]
    private static partial Regex LabUp { get; }

    [GeneratedRegex(@"^(pbm|lab down|lab status)\b|\.lab\b")]
    private static partial Regex NearLab { get; }
}
