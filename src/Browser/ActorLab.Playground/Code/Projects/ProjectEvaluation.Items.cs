using System.Xml.Linq;
using static ActorLab.Playground.ProjectPaths;

namespace ActorLab.Playground;

/// <summary>An item of a project, such as a package or a file. A file's name is its path among the reader's files.</summary>
internal sealed record ProjectItem(string Name, string File, int Line)
{
    public Dictionary<string, string> Metadata { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Null if it is not set, or empty.</summary>
    public string? this[string metadata] => Metadata.GetValueOrDefault(metadata) is [_, ..] value ? value : null;
}

internal sealed partial class ProjectEvaluation
{
    private readonly List<ItemElement> _items = [];

    /// <summary>The SDK's own items come after those of <c>Directory.Build.props</c>, which thus cannot update them.</summary>
    private readonly int _itemsBeforeDefaults;

    /// <param name="kind">Such as <c>Using</c>.</param>
    /// <param name="defaults">Those that the SDK adds.</param>
    /// <param name="warns">Whether a doubt about them is worth a warning.</param>
    public List<ProjectItem> Items(string kind, IEnumerable<ProjectItem>? defaults = null, bool warns = true) =>
        Evaluate(kind, defaults ?? [], areFiles: false, warns ? Warnings : []);

    /// <inheritdoc cref="Items"/>
    public List<ProjectItem> Files(string kind, IEnumerable<ProjectItem> defaults) => Evaluate(kind, defaults, areFiles: true, Warnings);

    private List<ProjectItem> Evaluate(string kind, IEnumerable<ProjectItem> defaults, bool areFiles, List<Mistake> warnings)
    {
        var items = new List<ProjectItem>();
        ApplyAll(_items.Take(_itemsBeforeDefaults));
        items.AddRange(defaults);
        ApplyAll(_items.Skip(_itemsBeforeDefaults));
        return items;

        void ApplyAll(IEnumerable<ItemElement> elements)
        {
            foreach (var (file, element, isActive, inherited) in elements.Where(item => item.Element.Name.LocalName == kind))
            {
                List<Mistake> doubts = [.. inherited];
                if (Holds(file, element.Parent!, doubts) && Holds(file, element, doubts) && isActive)
                {
                    Apply(items, file, element, areFiles, doubts);
                }

                warnings.AddRange(doubts);
            }
        }
    }

    private void Apply(List<ProjectItem> items, string file, XElement element, bool areFiles, List<Mistake> doubts)
    {
        items.RemoveAll(NamedBy("Remove"));
        var added = Names("Include").SelectMany(Matching).ToList();
        added.RemoveAll(NamedBy("Exclude"));
        var metadata = element.Attributes().Select(attribute => (attribute.Name.LocalName, attribute.Value))
            .Where(pair => pair.LocalName is not ("Include" or "Exclude" or "Update" or "Remove" or "Condition"))
            .Concat(element.Elements().Where(child => Holds(file, child, doubts)).Select(child => (child.Name.LocalName, child.Value)))
            .Select(pair => (Name: pair.LocalName, Value: Expand(file, element, pair.Value, doubts).Trim())).ToList();
        foreach (var item in items.FindAll(NamedBy("Update")).Concat(added))
        {
            metadata.ForEach(pair => item.Metadata[pair.Name] = pair.Value);
        }

        items.AddRange(added);

        List<string> Names(string attribute) =>
        [
            .. Expand(file, element, element.Attribute(attribute)?.Value ?? "", doubts)
                .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(name => areFiles ? _paths.Resolve(name, _folder) : name),
        ];

        Predicate<ProjectItem> NamedBy(string attribute)
        {
            var matchers = Names(attribute).ConvertAll(MatcherOf);
            return item => matchers.Exists(matches => matches(item.Name));
        }

        IEnumerable<ProjectItem> Matching(string name)
        {
            var fixedFolder = FolderOf(name.Split('*')[0]);
            return !areFiles ? [new(name, file, LineOf(element))] : _files.Keys.Where(MatcherOf(name)).Select(path =>
                new ProjectItem(path, file, LineOf(element)) { Metadata = { ["RecursiveDir"] = FolderOf(path)[fixedFolder.Length..] } });
        }
    }

    /// <summary>An element of an <c>ItemGroup</c>. It is not active in a <c>When</c> that was not chosen.</summary>
    private sealed record ItemElement(string File, XElement Element, bool IsActive, List<Mistake> Doubts);
}
