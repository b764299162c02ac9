using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text;

namespace ActorLab.Site;

/// <summary>Puts zeros, which compress to almost nothing, in the place of what a browser does not read of an assembly.</summary>
internal static class UnreadParts
{
    /// <summary>Clears the symbols, the signature, the embedded lessons, and the comments of Akka's default settings.</summary>
    public static byte[] Clear(byte[] assembly)
    {
        using var image = new PEReader(new MemoryStream(assembly));
        var signature = image.PEHeaders.PEHeader!.CertificateTableDirectory;
        var symbols = image.ReadDebugDirectory().Where(entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb).ToList();
        var stripped = (byte[])assembly.Clone();
        Array.Clear(stripped, signature.RelativeVirtualAddress, signature.Size);
        symbols.ForEach(entry => Array.Clear(stripped, entry.DataPointer, entry.DataSize));
        if (image.PEHeaders.TryGetDirectoryOffset(image.PEHeaders.CorHeader!.ResourcesDirectory, out var resources))
        {
            var metadata = image.GetMetadataReader();
            foreach (var resource in metadata.ManifestResources.Select(metadata.GetManifestResource))
            {
                Shorten(metadata.GetString(resource.Name), stripped.AsSpan(resources + (int)resource.Offset));
            }
        }

        return stripped;
    }

    /// <param name="name">Of an embedded resource.</param>
    /// <param name="resource">Begins with its length, which its bytes follow.</param>
    private static void Shorten(string name, Span<byte> resource)
    {
        var content = resource.Slice(sizeof(int), BitConverter.ToInt32(resource));
        if (name.EndsWith(".lesson", StringComparison.Ordinal) || name.StartsWith("Web/", StringComparison.Ordinal))
        {
            content.Clear(); // The page loads lessons and scripts as files.
        }
        else if (name.StartsWith("Akka.", StringComparison.Ordinal) && name.EndsWith(".conf", StringComparison.Ordinal))
        {
            var settings = WithoutComments(Encoding.UTF8.GetString(content));
            content.Clear();
            BitConverter.TryWriteBytes(resource, Encoding.UTF8.GetBytes(settings, content));
        }
    }

    /// <summary>Each actor system parses these texts several times, and most of that time would go into their comments.</summary>
    private static string WithoutComments(string hocon)
    {
        var hasTextOfSeveralLines = hocon.Contains("\"\"\"", StringComparison.Ordinal);
        return hasTextOfSeveralLines
            ? hocon
            : string.Join('\n', hocon.Split('\n', StringSplitOptions.TrimEntries).Where(line => line is not ("" or ['#', ..])));
    }
}
