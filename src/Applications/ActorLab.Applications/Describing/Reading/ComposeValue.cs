namespace ActorLab.Applications;

/// <summary>A part of a compose file, after interpolation. What is missing, or is of another kind than asked for, reads as empty.</summary>
internal sealed record ComposeValue
{
    public static readonly ComposeValue Missing = new();

    public string? Text { get; init; }

    /// <summary>The variables in <see cref="Text"/> that have no default, and so became empty.</summary>
    public IReadOnlyList<string> Unset { get; init; } = [];

    /// <summary>The folder that <see cref="Text"/> is relative to, if it is a path.</summary>
    public string? Folder { get; init; }

    public IReadOnlyList<ComposeValue> Items { get; init; } = [];

    /// <summary>Includes the entries that were reset, because a later merge must still remove them.</summary>
    public OrderedDictionary<string, ComposeValue> Mapping { get; init; } = [];

    /// <summary>Whether it takes the place of an earlier value, instead of being merged with it.</summary>
    public bool Replaces { get; init; }

    public bool IsReset { get; init; }

    public IEnumerable<KeyValuePair<string, ComposeValue>> Entries => Mapping.Where(entry => !entry.Value.IsReset);

    public bool IsEmpty => Text is null && Items.Count == 0 && !Entries.Any();

    /// <summary>Null unless it has a text.</summary>
    public string? FullPath => string.IsNullOrEmpty(Text) ? null : UsersRepository.Within(Folder!, Text);

    public ComposeValue this[string key] => Mapping.GetValueOrDefault(key, Missing);

    /// <summary>The last entry with a key wins.</summary>
    public static ComposeValue Of(IEnumerable<(string Key, ComposeValue Value)> entries)
    {
        var result = new ComposeValue();
        foreach (var (key, value) in entries)
        {
            result.Mapping[key] = value;
        }

        return result;
    }

    /// <summary>Compose specification, "Merge and override": mappings merge by key, sequences are appended, scalars replaced.</summary>
    public ComposeValue MergedWith(ComposeValue later)
    {
        if (later.Replaces || later.Text is not null || IsEmpty)
        {
            return later;
        }

        var mapping = new OrderedDictionary<string, ComposeValue>(Mapping);
        foreach (var (key, value) in later.Mapping)
        {
            mapping[key] = this[key].MergedWith(value);
        }

        return this with { Items = [.. Items, .. later.Items], Mapping = mapping };
    }

    /// <summary>The same value without <c>!reset</c> and <c>!override</c>, which a service that extends it does not inherit.</summary>
    public ComposeValue WithoutTags() =>
        this with { Replaces = false, Mapping = Of(Entries.Select(entry => (entry.Key, entry.Value.WithoutTags()))).Mapping };

    /// <summary><see cref="Unset"/> of this value and of all that it contains.</summary>
    public IEnumerable<string> AllUnset() => Unset.Concat(Items.Concat(Mapping.Values).SelectMany(value => value.AllUnset()));
}
