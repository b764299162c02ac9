using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// Makes one model of a compose file, its override file, and what they extend and include, as <c>docker compose config</c> does. It opens
/// no <c>.env</c> file, because that is where people keep their secrets.
/// </summary>
/// <param name="composition">Gets the files that were read, and a note for each that was not.</param>
internal sealed class ComposeLoader(Composition composition)
{
    /// <summary>Aliases, <c>extends</c> and <c>include</c> may form a cycle, or repeat a part very often.</summary>
    private const int MaxValues = 200_000, MaxDepth = 40;

    /// <summary>Compose takes the first that exists, whichever of its usual names the main file has.</summary>
    private static readonly string[] OverrideNames =
        ["compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"];

    private static readonly string[] Sections = ["services", "include", "configs"];

    private readonly Dictionary<string, List<Yaml>> _documents = [];
    private int _values;

    /// <exception cref="BadInput">A file is not YAML, or has no end.</exception>
    public ComposeValue Load(string file)
    {
        var folder = Path.GetDirectoryName(file)!;
        var stem = Path.GetFileNameWithoutExtension(file);
        var names = stem is "compose" or "docker-compose" ? OverrideNames : [$"{stem}.override.yml", $"{stem}.override.yaml"];
        return Load([file, .. names.Select(name => Path.Combine(folder, name)).Where(HasText).Take(1)], folder, depth: 0);
    }

    /// <summary>A pipe has no length, and may never end.</summary>
    private static bool HasText(string? file) => File.Exists(file) && new FileInfo(file).Length > 0;

    private ComposeValue Load(List<string> files, string folder, int depth)
    {
        var model = ComposeValue.Missing;
        foreach (var document in files.SelectMany(file => DocumentsOf(file, folder, depth)))
        {
            var included = document["include"].Items
                .Aggregate(ComposeValue.Missing, (all, entry) => all.MergedWith(Include(entry, depth + 1)));
            var services = document["services"];
            var extended = ComposeValue.Of(services.Mapping.Select(entry => (entry.Key, Extend(entry.Value, services, depth))));
            var own = ComposeValue.Of([("services", services with { Mapping = extended.Mapping }), ("configs", document["configs"])]);
            model = model.MergedWith(included).MergedWith(own).WithoutTags();
        }

        return model;
    }

    private ComposeValue Include(ComposeValue entry, int depth)
    {
        var files = entry["path"].Items.Append(entry["path"]).Append(entry).Where(path => path.Text is not null).Where(Exists)
            .Select(path => path.FullPath!).ToList();
        return files.Count == 0
            ? ComposeValue.Missing
            : Load(files, entry["project_directory"].FullPath ?? Path.GetDirectoryName(files[0])!, depth);
    }

    private ComposeValue Extend(ComposeValue service, ComposeValue neighbours, int depth)
    {
        Count(depth);
        var own = ComposeSyntax.LongForm(service);
        var extends = service["extends"];
        if ((extends.Text ?? extends["service"].Text) is not { } name)
        {
            return own;
        }

        if (extends["file"].FullPath is { } file)
        {
            var documents = Exists(extends["file"]) ? DocumentsOf(file, Path.GetDirectoryName(file)!, depth) : [];
            neighbours = documents.Aggregate(ComposeValue.Missing, (all, document) => all.MergedWith(document["services"]));
        }

        if (!neighbours.Mapping.TryGetValue(name, out var parent))
        {
            composition.Notes.Add($"A service extends {name}, which the lab did not find.");
            return own;
        }

        return ComposeSyntax.LongForm(Extend(parent, neighbours, depth + 1).WithoutTags()).MergedWith(own);
    }

    private bool Exists(ComposeValue path)
    {
        var exists = HasText(path.FullPath);
        if (!exists)
        {
            composition.Notes.Add($"{path.Text} was not read, because it is empty or is not a file on this machine.");
        }

        return exists;
    }

    private List<ComposeValue> DocumentsOf(string file, string folder, int depth)
    {
        if (!_documents.TryGetValue(file, out var documents))
        {
            documents = _documents[file] = Yaml.Read(file);
            composition.Files.Add(file);
        }

        return documents.ConvertAll(root => ComposeValue.Of(Sections.Select(name => (name, ValueOf(root[name], folder, depth)))));
    }

    private ComposeValue ValueOf(Yaml yaml, string folder, int depth)
    {
        Count(depth);
        if (yaml.Tag == "!reset")
        {
            return new() { IsReset = true, Replaces = true };
        }

        var value = yaml.Text is { } text
            ? ComposeSyntax.Scalar(text, folder)
            : ComposeValue.Of(yaml.Entries.Select(entry => (entry.Key, ValueOf(entry.Value, folder, depth + 1))));
        return value with
        {
            Items = [.. yaml.Items.Select(item => ValueOf(item, folder, depth + 1)).Where(item => !item.IsReset)],
            Replaces = yaml.Tag == "!override",
        };
    }

    private void Count(int depth)
    {
        if (depth > MaxDepth || ++_values > MaxValues)
        {
            throw new BadInput($"{SafeText.Shorten(UsersRepository.Shown(composition.Files[0]), 200)} is too large to read: "
                + "look for a cycle in its aliases, extends or include.");
        }
    }
}
