using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>An assembly that a program loads by itself must be rewritten too, or it would look for static fields where they were.</summary>
internal static class LoadingHooks
{
    private const string Context = "System.Runtime.Loader.AssemblyLoadContext";

    /// <summary>The name of the context in which a multi-node spec reads its application's original code, which it never runs.</summary>
    private const string OriginalCode = "ActorLab.OriginalCode";

    private static IUsersAssemblies? Program => World.Current.Process.Assemblies as IUsersAssemblies;

    [Hook(Context, "LoadFromAssemblyPath(String)", IsBefore = true)]
    public static void LoadFile(object context, ref string path)
    {
        if (Program is { } program)
        {
            path = program.FileFor(path);
        }
    }

    [Hook(Context, "LoadFromStream(Stream,Stream)", IsBefore = true)]
    public static void LoadStream(object context, ref Stream assembly, ref Stream? symbols)
    {
        if (Program is not { } program || assembly is not { CanSeek: true } || context is AssemblyLoadContext { Name: OriginalCode })
        {
            return;
        }

        var image = new byte[assembly.Length - assembly.Position];
        assembly.ReadExactly(image);
        var rewritten = program.Rewritten(image, isLoadedOnce: context == program);
        assembly = new MemoryStream(rewritten ?? image);
        if (rewritten is not null)
        {
            symbols = null; // they no longer fit
        }
    }

    [Hook("System.Reflection.Assembly", "Load(Byte[],Byte[])", IsBefore = true)]
    public static void LoadBytes(ref byte[]? image, ref byte[]? symbols)
    {
        if (image is not null && Program?.Rewritten(image, isLoadedOnce: false) is { } rewritten)
        {
            image = rewritten;
            symbols = null;
        }
    }
}
