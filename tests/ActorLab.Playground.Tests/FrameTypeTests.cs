using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>Generates the page's JSDoc types from the records of a frame. With <c>ACTORLAB_REWRITE=1</c>, it writes the file.</summary>
public sealed class FrameTypeTests
{
    private const int MaxColumns = 140;

    private static readonly Dictionary<Type, string> Known = new()
    {
        [typeof(string)] = "string",
        [typeof(bool)] = "boolean",
        [typeof(int)] = "number",
        [typeof(long)] = "number",
        [typeof(double)] = "number",
        [typeof(IReadOnlyDictionary<string, int>)] = "Record<string, number>",
        [typeof(JsonValue)] = "number | boolean",
        [typeof(JsonArray)] = """import("../figure/pen.js").Figure[]""",
        [typeof(JsonObject)] = """import("./backend.js").Output""",
        [typeof(SavedFrame)] = """import("../play/types.js").Saved""",
    };

    /// <summary>The roots, and then each record that they lead to.</summary>
    private readonly List<Type> _records = [typeof(Frame), typeof(ActorDetails)];

    [Fact]
    public void The_pages_types_are_those_of_the_records()
    {
        var text = "// Generated from the C# records of the same names: see FrameTypeTests.\n\n/**\n";
        text += TypedefsFrom(0);

        // The site keeps all of Core. Elsewhere, the trimmer would remove getters that only reflection calls.
        Assert.All(_records, record => Assert.Equal(typeof(Frame).Assembly, record.Assembly));

        // The inspector's records come with Akka's assemblies, in a later download.
        Type[] ofAkka =
        [
            typeof(AkkaFrame), typeof(BrowserCluster.SettingsReport), typeof(BrowserCluster.RunReport), typeof(BrowserCluster.SearchReport),
        ];
        _records.AddRange(ofAkka);
        text += TypedefsFrom(_records.Count - ofAkka.Length);
        Assert.Distinct(_records.Select(record => record.Name));

        text += " */\n\nexport {};\n";
        var path = Path.Combine(Repository.Root, "src", "Browser", "Web", "run", "frames.js");
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            File.WriteAllText(path, text);
        }

        Assert.Equal(text, File.ReadAllText(path), ignoreLineEndingDifferences: true);
    }

    private string TypedefsFrom(int first)
    {
        var text = "";
        for (var i = first; i < _records.Count; i++)
        {
            text += TypedefOf(_records[i]);
        }

        return text;
    }

    private string TypedefOf(Type record)
    {
        var pieces = FrameJson.PropertiesOf(record).Select(property => $"{FieldOf(property)},").ToList();
        pieces[0] = "{{" + pieces[0];
        pieces[^1] = pieces[^1].TrimEnd(',') + "}} " + record.Name;
        List<string> lines = [" * @typedef"];
        foreach (var piece in pieces)
        {
            if (lines[^1].Length + piece.Length >= MaxColumns)
            {
                lines.Add(" *  ");
            }

            lines[^1] += $" {piece}";
        }

        return string.Join('\n', lines) + "\n";
    }

    private string FieldOf(PropertyInfo property)
    {
        var isOptional = new NullabilityInfoContext().Create(property).ReadState == NullabilityState.Nullable;
        var type = property == typeof(Frame).GetProperty(nameof(Frame.Akka)) ? nameof(AkkaFrame) : NameOf(property.PropertyType);
        return $"{FrameJson.NameOf(property.Name)}{(isOptional ? "?" : "")}: {type}";
    }

    private string NameOf(Type type) => type switch
    {
        _ when Known.TryGetValue(type, out var name) => name,
        { IsEnum: true } => string.Join(" | ", Enum.GetNames(type).Select(word => $"\"{FrameJson.NameOf(word)}\"")),
        { IsArray: true } => $"{NameOf(type.GetElementType()!)}[]",
        { GenericTypeArguments: [var item] } when type.IsAssignableTo(typeof(IEnumerable<object>)) => $"{NameOf(item)}[]",
        { GenericTypeArguments: [var cachedOrNullable] } => NameOf(cachedOrNullable),
        _ => Reach(type),
    };

    private string Reach(Type record)
    {
        if (!_records.Contains(record))
        {
            _records.Add(record);
        }

        return record.Name;
    }
}
