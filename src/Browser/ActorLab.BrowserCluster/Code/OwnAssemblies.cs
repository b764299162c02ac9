using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>Loads a reader's code. Akka and its serializer remember types by name, so each copy gets a number in its name.</summary>
public static class OwnAssemblies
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
}
