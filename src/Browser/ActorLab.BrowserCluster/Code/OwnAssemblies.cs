using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Loads a reader's code. Akka and its serializer remember types by name, so each copy gets a number in its name. The compiler makes
/// the reader's code ask this class for names, and it answers without that number.
/// </summary>
public static partial class OwnAssemblies
{
    private static int _loads;

    /// <param name="images">They may refer to each other.</param>
    public static Assembly[] LoadAfresh(params byte[][] images)
    {
        var compiledName = Encoding.UTF8.GetBytes(Compiler.Actors);
        var name = Encoding.UTF8.GetBytes(Compiler.Actors.Replace($"{0:D8}", $"{++_loads:D8}", StringComparison.Ordinal));
        return Array.ConvertAll(images, image =>
        {
            var copy = image.ToArray();
            while (copy.AsSpan().IndexOf(compiledName) is >= 0 and var start)
            {
                name.CopyTo(copy, start);
            }

            return AssemblyLoadContext.Default.LoadFromStream(new MemoryStream(copy));
        });
    }

    public static AssemblyName GetName(object assembly)
    {
        var name = ((Assembly)assembly).GetName();
        name.Name = WithoutNumbers(name.Name);
        return name;
    }

    public static string? FullName(object assembly) => WithoutNumbers(((Assembly)assembly).FullName);

    public static string? AssemblyQualifiedName(object type) => WithoutNumbers(((Type)type).AssemblyQualifiedName);

    [return: NotNullIfNotNull(nameof(text))]
    public static string? WithoutNumbers(string? text) =>
        text?.Contains("-Your", StringComparison.Ordinal) == true ? Number().Replace(text, "") : text;

    [GeneratedRegex(@"-Your\d{8}Actors")]
    private static partial Regex Number();
}
