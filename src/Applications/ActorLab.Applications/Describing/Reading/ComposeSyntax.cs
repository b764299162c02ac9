using System.Text.RegularExpressions;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Brings the several spellings of a compose file into one, so that a single rule merges them.</summary>
internal static partial class ComposeSyntax
{
    private const int MaxNesting = 20;

    /// <summary>Interpolates as if no variable were set. One with a secret's name becomes a mask.</summary>
    /// <param name="text">A value of the file.</param>
    /// <param name="folder">The project's folder, which is the value of <c>PWD</c>.</param>
    public static ComposeValue Scalar(string text, string folder)
    {
        var unset = new List<string>();
        return new() { Text = Interpolate(text, 0), Unset = unset, Folder = folder };

        string Interpolate(string part, int depth) => Variable().Replace(part, match => ValueOf(match, depth));

        string ValueOf(Match match, int depth)
        {
            var name = match.Groups["name"].Value;
            var value = (name, match.Groups["operator"].Value) switch
            {
                ("", _) => "$",
                (_, "+") => "",
                ("PWD", _) => folder,
                _ when SecretNames.Of(name) != Secrecy.None => Secrets.Masked,
                (_, "-") when depth < MaxNesting => Interpolate(match.Groups["rest"].Value, depth + 1),
                _ => null,
            };
            if (value is null)
            {
                unset.Add(name);
            }

            return value ?? "";
        }
    }

    /// <summary>Short forms become long ones, and lists of unique resources become mappings by their keys.</summary>
    public static ComposeValue LongForm(ComposeValue service) =>
        WithEntries(service, service.Mapping.Select(entry => (entry.Key, LongForm(entry.Key, entry.Value))));

    private static ComposeValue LongForm(string attribute, ComposeValue value) => attribute switch
    {
        "build" when value.Text is not null => WithEntries(value, [("context", value)]),
        "command" or "entrypoint" => value with { Replaces = true },
        "environment" => WithEntries(
            value, value.Mapping.Select(entry => (entry.Key, entry.Value)).Concat(value.Items.Select(Assignment)).Select(OrInherited)),
        "depends_on" when value.Items.Count > 0 => WithEntries(
            value, value.Items.Select(item => ($"{item.Text}", ComposeValue.Of([("condition", item with { Text = "service_started" })])))),
        "volumes" or "configs" when value.Items.Count > 0 => WithEntries(value, value.Items.Select(SourceByTarget)),
        _ => value,
    };

    private static ComposeValue WithEntries(ComposeValue value, IEnumerable<(string, ComposeValue)> entries) =>
        ComposeValue.Of(entries) with { Replaces = value.Replaces, IsReset = value.IsReset };

    private static (string, ComposeValue) Assignment(ComposeValue item)
    {
        var parts = $"{item.Text}".Split('=', 2);
        return (parts[0], item with { Text = parts.ElementAtOrDefault(1) });
    }

    /// <summary>A variable without a value gets that of the user's shell, which the lab does not copy.</summary>
    private static (string, ComposeValue) OrInherited((string Name, ComposeValue Value) variable) => variable switch
    {
        { Value: { Text: not null } or { IsReset: true } } => variable,
        var (name, _) when SecretNames.Of(name) != Secrecy.None => (name, new() { Text = Secrets.Masked }),
        var (name, _) => (name, new() { Text = "", Unset = [name] }),
    };

    private static (string, ComposeValue) SourceByTarget(ComposeValue mount)
    {
        if (mount.Text is null)
        {
            var named = mount["source"];
            return ($"{mount["target"].Text ?? named.Text}".TrimEnd('/'), named with { Text = named.Text ?? "" });
        }

        return MountSeparator().Split(mount.Text) is [var source, var target, ..]
            ? (target.TrimEnd('/'), mount with { Text = source })
            : (mount.Text.TrimEnd('/'), mount with { Text = "" });
    }

    /// <summary>Any colon but that of a drive of Windows.</summary>
    [GeneratedRegex("(?<!^[A-Za-z]):")]
    private static partial Regex MountSeparator();

    [GeneratedRegex(
        """
        \$\$ | \$(?<name>[A-Za-z_]\w*)
        | \$\{ (?<name>\w+) (:? (?<operator>[-?+]) (?<rest>(?>([^{}]+ | (?<open>\{) | (?<-open>\})){0,200})))? \}
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Variable();
}
