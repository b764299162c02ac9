namespace ActorLab.Agent;

/// <summary>A command that a description adds to the console. These methods say what it takes, and how it is checked.</summary>
public sealed class DescribedCommand
{
    internal DescribedCommand(CommandManifest manifest, Func<AppNode, OperationOrder, Task<object?>> run)
    {
        Manifest = manifest;
        Run = run;
    }

    internal CommandManifest Manifest { get; private set; }

    internal Func<AppNode, OperationOrder, Task<object?>> Run { get; }

    /// <summary>Gives it a first argument of letters, digits and hyphens, which its code gets as the key.</summary>
    /// <param name="name">In lower case, such as <c>account</c>.</param>
    /// <param name="summary">For <c>help</c>.</param>
    public DescribedCommand WithKey(string name, string summary) => With(Manifest with { Key = new(name, summary) });

    /// <summary>Gives it a last argument from 1 to 1,000,000, which its code gets as the number. Without one, that number is 1.</summary>
    /// <inheritdoc cref="WithKey"/>
    public DescribedCommand WithNumber(string name, string summary) => With(Manifest with { Number = new(name, summary) });

    /// <summary>
    /// Gives it a time as its last argument, which its code gets as the number, in milliseconds. For so long, lost requests are no outage.
    /// </summary>
    public DescribedCommand KeepsBusy() => With(Manifest with { Number = new("time", "how long"), KeepsBusy = true });

    /// <summary>Tells the checks that it adds its number to a counter or a set. Without a key, it adds to the first.</summary>
    /// <param name="workload">The name that was given to <c>Counter</c> or <c>Set</c>.</param>
    public DescribedCommand AddsTo(string workload) => With(Manifest with { Workload = workload, Adds = true });

    /// <summary>Says that it returns a counter or a set, so that its answer is checked.</summary>
    /// <inheritdoc cref="AddsTo"/>
    public DescribedCommand Reads(string workload) => With(Manifest with { Workload = workload, Adds = false });

    /// <summary>The words that are printed before its result, such as <c>the balance is</c>.</summary>
    public DescribedCommand Answers(string words) => With(Manifest with { Answer = words });

    private DescribedCommand With(CommandManifest manifest)
    {
        Manifest = manifest;
        return this;
    }
}

/// <summary>A <see cref="DescribedCommand"/> without its code.</summary>
/// <param name="Palette">Its first word.</param>
/// <param name="Name">Its second word.</param>
/// <param name="Example">A whole line.</param>
/// <param name="Summary">For <c>help</c>.</param>
public sealed record CommandManifest(string Palette, string Name, string Example, string Summary)
{
    public ArgumentManifest? Key { get; init; }

    public ArgumentManifest? Number { get; init; }

    /// <summary>Whether its number is a time, for which requests may be lost.</summary>
    public bool KeepsBusy { get; init; }

    /// <summary>The counter or set that it reads or adds to; null if its answer is not checked.</summary>
    public string? Workload { get; init; }

    public bool Adds { get; init; }

    public string? Answer { get; init; }
}

public sealed record ArgumentManifest(string Name, string Summary);
