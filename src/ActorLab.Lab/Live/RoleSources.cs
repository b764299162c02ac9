using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The source files of the built-in roles. They are embedded here because browsers never download this assembly.</summary>
internal static class RoleSources
{
    private static readonly ConcurrentDictionary<Type, string?> Found = new();

    /// <summary>The text of the file that declares a role; null for a user's role.</summary>
    public static string? Of(Type role) => Found.GetOrAdd(role, Find);

    private static string? Find(Type role)
    {
        var name = MessageNames.NameOf(role);
        var folder = $"source/{role.Assembly.GetName().Name}/";
        return typeof(RoleSources).Assembly.GetManifestResourceNames()
            .Where(file => file.StartsWith(folder, StringComparison.Ordinal))
            .OrderBy(file => file.Split('/', '\\')[^1] != $"{name}.cs")
            .Select(Read)
            .FirstOrDefault(text => text.Contains($"namespace {role.Namespace};", StringComparison.Ordinal) && Declares(text, role));
    }

    private static bool Declares(string text, Type type) =>
        Regex.IsMatch(text, $@"^[a-z ]*(class|record) {Regex.Escape(MessageNames.NameOf(type))}\b", RegexOptions.Multiline)
        && (type.DeclaringType is not { } outer || Declares(text, outer));

    private static string Read(string file)
    {
        using var reader = new StreamReader(typeof(RoleSources).Assembly.GetManifestResourceStream(file)!);
        return reader.ReadToEnd();
    }
}
