using System.Reflection.PortableExecutable;

namespace ActorLab.Seeded;

/// <summary>Picks the file from which a copy of a program loads a package, so that it gets precompiled code if there is any.</summary>
public static class MachineCode
{
    private static readonly HashSet<string> Loaded = [];

    /// <summary>Whether the file is a whole assembly with precompiled code.</summary>
    public static bool IsIn(string library) => HeaderOf(library)?.ManagedNativeHeaderDirectory.Size > 0;

    /// <summary>Whether the file is a whole assembly.</summary>
    public static bool IsWhole(string library) => HeaderOf(library) is not null;

    /// <summary>Precompiled code serves only the first context that loads a file, so the others get copies.</summary>
    /// <param name="package">Its precompiled image or its rewritten copy, or the original if it has neither.</param>
    /// <param name="scratch">A folder that only the calling context has.</param>
    /// <param name="isLabs">Whether the lab itself may have loaded it.</param>
    public static string FileFor(string package, string scratch, bool isLabs)
    {
        if (!IsIn(package))
        {
            return package;
        }

        var path = Loaded.Add(package) && !isLabs ? package : Path.Combine(scratch, Path.GetFileName(package));

        // .NET asks again for an assembly that is wanted in another version, and writing over the loaded file would crash the process.
        if (!File.Exists(path))
        {
            Directory.CreateDirectory(scratch);
            File.Copy(package, path);
        }

        return path;
    }

    /// <returns>Null if the file is missing, is cut off, or is not an assembly.</returns>
    private static CorHeader? HeaderOf(string library)
    {
        try
        {
            using var file = new PEReader(File.OpenRead(library));
            var length = new FileInfo(library).Length;
            var isWhole = file.PEHeaders.SectionHeaders.All(section => section.PointerToRawData + section.SizeOfRawData <= length);
            return isWhole ? file.PEHeaders.CorHeader : null;
        }
        catch (Exception e) when (e is BadImageFormatException or IOException)
        {
            return null;
        }
    }
}
