using ActorLab.Console;
using ActorLab.Core;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ActorLab.Applications;

/// <summary>A part of a YAML file. What is missing, or is of another kind than asked for, reads as empty.</summary>
internal readonly record struct Yaml(YamlNode? Node)
{
    private const int MaxDepth = 40;

    /// <summary>Null unless it is a scalar with a value.</summary>
    public string? Text => Node is YamlScalarNode scalar && !(scalar is { Style: ScalarStyle.Plain, Value: "" or "~" or "null" })
        ? scalar.Value
        : null;

    /// <summary>Such as <c>!reset</c>; null if it has none.</summary>
    public string? Tag => Node is { Tag.IsEmpty: false } ? Node.Tag.Value : null;

    public IEnumerable<Yaml> Items => (Node as YamlSequenceNode)?.Children.Select(item => new Yaml(item)) ?? [];

    /// <summary>With those that <c>&lt;&lt;</c> merges in.</summary>
    public IEnumerable<(string Key, Yaml Value)> Entries => Merged(new(ReferenceEqualityComparer.Instance)).DistinctBy(one => one.Key);

    public Yaml this[string key] => Entries.FirstOrDefault(one => one.Key == key).Value;

    /// <returns>Its documents.</returns>
    /// <exception cref="BadInput">It is not YAML.</exception>
    public static List<Yaml> Read(string file)
    {
        var text = UsersRepository.Read(file);
        try
        {
            // The library recurses as deep as the file is nested.
            var parser = new Parser(new StringReader(text));
            for (var depth = 0; parser.MoveNext(); depth += parser.Current!.NestingIncrease)
            {
                if (depth > MaxDepth)
                {
                    throw new YamlException(parser.Current!.Start, parser.Current.End, "It is nested too deeply.");
                }
            }

            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            return [.. stream.Documents.Select(document => new Yaml(document.RootNode))];
        }
        catch (Exception e) when (e is YamlException or ArgumentException or InvalidOperationException)
        {
            // The library's message may quote a secret.
            var where = e is YamlException { Start.Line: var line } ? $": see its line {line}" : "";
            throw new BadInput($"{SafeText.Shorten(UsersRepository.Shown(file), 200)} is not YAML that the lab can read{where}.");
        }
    }

    /// <param name="seen">Aliases may form a cycle, or repeat a node very often.</param>
    private List<(string Key, Yaml Value)> Merged(HashSet<object> seen)
    {
        if (Node is not YamlMappingNode mapping || seen.Count > MaxDepth || !seen.Add(mapping))
        {
            return [];
        }

        var entries = mapping.Children.Select(one => (Key: new Yaml(one.Key).Text ?? "", Value: new Yaml(one.Value)))
            .ToLookup(one => one.Key == "<<");
        var sources = entries[true].SelectMany(one => one.Value.Items.Prepend(one.Value));
        return [.. entries[false], .. sources.SelectMany(source => source.Merged(seen))];
    }
}
