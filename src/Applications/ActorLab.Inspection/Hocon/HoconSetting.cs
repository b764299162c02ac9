using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Inspection;

/// <summary>One key of the reader's HOCON.</summary>
/// <param name="Node">The node whose section it stands in, such as <c>n2 { akka... }</c>; null if it is for all.</param>
/// <param name="Path">Without that section.</param>
/// <param name="Value">As HOCON, with its substitutions resolved.</param>
/// <param name="Line">In the reader's text.</param>
public sealed record HoconSetting(string? Node, string Path, string Value, int Line)
{
    public string Key => Node is null ? Path : $"{Node}.{Path}";

    /// <exception cref="Console.BadInput">Akka's parser refuses the text.</exception>
    public static List<HoconSetting> AllIn(HoconOutline outline)
    {
        var settings = new List<HoconSetting>();
        Add("", outline.Parse());
        return settings;

        void Add(string key, HoconValue value)
        {
            if (value.GetObject() is { } section)
            {
                foreach (var (name, inner) in section.Items)
                {
                    Add(HoconOutline.Join(key, name), inner);
                }
            }
            else if (value.Values.Count == 0)
            {
                return; // The outline has a hint for it.
            }
            else if (key.Split('.', 2) is [['n', >= '1' and <= '9'] node, var path])
            {
                settings.Add(new HoconSetting(node, path, TextOf(value), outline.LineOf(key)));
            }
            else
            {
                settings.Add(new HoconSetting(null, key, TextOf(value), outline.LineOf(key)));
            }
        }
    }

    public static Config ToConfig(IEnumerable<HoconSetting> settings) =>
        ConfigurationFactory.ParseString(string.Concat(settings.Select(setting => $"{setting.Path} = {setting.Value}\n")));

    public static string TextOf(HoconValue value)
    {
        if (value.GetObject() is { } item)
        {
            return $"{{{string.Join(", ", item.Items.Select(field => $"{HoconOutline.Join("", field.Key)} = {TextOf(field.Value)}"))}}}";
        }

        if (!value.IsString())
        {
            return $"[{string.Join(", ", value.GetArray().Where(inner => inner.Values.Count > 0).Select(TextOf))}]";
        }

        var text = value.GetString() ?? "null";
        var isPlain = text is [not ' ', ..] and [.., not ' ']
            && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '.' or ' ');
        return isPlain ? text : HoconOutline.Quote(text);
    }
}
