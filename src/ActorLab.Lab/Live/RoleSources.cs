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
        if (role.DeclaringType is { } outer)
        {
            return Find(outer);
        }

        var name = MessageNames.NameOf(role);
        var folder = $"source/{role.Assembly.GetName().Name}/";
        var declaration = new Regex($@"^[a-z ]*(class|record) {Regex.Escape(name)}\b", RegexOptions.Multiline);
        return typeof(RoleSources).Assembly.GetManifestResourceNames()
            .Where(file => file.StartsWith(folder, StringComparison.Ordinal))
            .OrderBy(file => file.Split('/', '\\')[^1] != $"{name}.cs")
            .Select(Read)
            .FirstOrDefault(text => text.Contains($"namespace {role.Namespace};", StringComparison.Ordinal) && declaration.IsMatch(text));
    }

    private static string Read(string file)
    {
        using var reader = new StreamReader(typeof(RoleSources).Assembly.GetManifestResourceStream(file)!);
        return reader.ReadToEnd();
    }
}
