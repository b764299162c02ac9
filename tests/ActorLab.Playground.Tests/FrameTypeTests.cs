using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>Generates the page's JSDoc types from the records of frames and requests. <c>ACTORLAB_REWRITE=1</c> writes the files.</summary>
public sealed class FrameTypeTests
{
    private const int MaxColumns = 140;
    private const string Header = "// Generated from the C# records of the same names: see FrameTypeTests.\n\n/**\n";

    private static readonly Dictionary<Type, string> Known = new()
    {
        [typeof(string)] = "string",
        [typeof(bool)] = "boolean",
        [typeof(int)] = "number",
        [typeof(long)] = "number",
        [typeof(double)] = "number",
        [typeof(IReadOnlyDictionary<string, int>)] = "Record<string, number>",
        [typeof(Dictionary<string, string>)] = "Record<string, string>",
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
        var text = TypedefsFrom(0);

        // The site keeps all of Core. Elsewhere, the trimmer would remove getters that only reflection calls.
        Assert.All(_records, record => Assert.Equal(typeof(Frame).Assembly, record.Assembly));

        // The inspector's records come with Akka's assemblies, in a later download.
        Type[] ofAkka =
        [
            typeof(AkkaFrame), typeof(BrowserCluster.SettingsReport), typeof(BrowserCluster.RunReport), typeof(BrowserCluster.SearchReport),
            typeof(BrowserCluster.SearchPlan), typeof(BrowserCluster.SeedTrial), typeof(Lab.ProjectStatus),
        ];
        _records.AddRange(ofAkka);
        text += TypedefsFrom(_records.Count - ofAkka.Length);
        Assert.Distinct(_records.Select(record => record.Name));

        RequireFile("frames.js", text);
    }

    [Fact]
    public void The_pages_requests_are_those_of_the_records()
    {
        Type[] requests = [.. typeof(PageRequest).GetNestedTypes(), .. typeof(BrowserCluster.ClusterPageRequest).GetNestedTypes()];
        var ofProject = typeof(Lab.ProjectRequest).GetNestedTypes();
        Assert.Distinct(requests.Concat(ofProject).Select(request => request.Name));
        _records.Clear();

        var text = string.Concat(
            requests.Concat(ofProject).Select(request => Typedef(request.Name, [VerbOf(request), .. RequestFieldsOf(request)])));
        for (var i = 0; i < _records.Count; i++)
        {
            text += Typedef(_records[i].Name, [.. RequestFieldsOf(_records[i])]);
        }

        foreach (var kind in (Type[])[typeof(FrameRequest), typeof(EngineRequest)])
        {
            var names = string.Join(" | ", requests.Where(kind.IsAssignableFrom).Select(request => request.Name));
            text += Wrapped($"{{{names}}} {kind.Name}".Split(' '));
        }

        text += Wrapped($"{{{string.Join(" | ", ofProject.Select(request => request.Name))}}} ProjectRequest".Split(' '));
        RequireFile("requests.js", text);

        static string VerbOf(Type request) => $"do: \"{JsonNamingPolicy.KebabCaseLower.ConvertName(request.Name)}\"";
    }

    private static void RequireFile(string name, string typedefs)
    {
        var text = $"{Header}{typedefs} */\n\nexport {{}};\n";
        var path = Path.Combine(Repository.Root, "src", "Browser", "Web", "run", name);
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

    private string TypedefOf(Type record) => Typedef(record.Name, [.. FrameJson.PropertiesOf(record).Select(FieldOf)]);

    /// <summary>As <see cref="Requests"/> reads them: only a value without a default must be given.</summary>
    private IEnumerable<string> RequestFieldsOf(Type record)
    {
        var required = record.GetConstructors()[0].GetParameters()
            .Where(parameter => !parameter.HasDefaultValue && !parameter.ParameterType.IsGenericType)
            .Where(parameter => parameter.ParameterType != typeof(JsonObject) || parameter.Name is "Saved" or "Setup")
            .Select(parameter => parameter.Name).ToList();
        foreach (var property in FrameJson.PropertiesOf(record))
        {
            var type = property.Name switch
            {
                "Saved" or "Setup" => $"""import("../play/types.js").{property.Name}""",
                _ when property.PropertyType == typeof(JsonObject) => "object",
                _ => NameOf(property.PropertyType),
            };
            yield return $"{FrameJson.NameOf(property.Name)}{(required.Contains(property.Name) ? "" : "?")}: {type}";
        }
    }

    private static string Typedef(string name, string[] fields)
    {
        var pieces = Array.ConvertAll(fields, field => $"{field},");
        pieces[0] = "{{" + pieces[0];
        pieces[^1] = pieces[^1].TrimEnd(',') + "}} " + name;
        return Wrapped(pieces);
    }

    private static string Wrapped(string[] pieces)
    {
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
