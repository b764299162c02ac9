using System.IO.Compression;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace ActorLab.Site;

/// <summary>A metadata table whose bytes are stored column by column. A column is one byte wide.</summary>
/// <param name="Start">Its offset in the file.</param>
/// <param name="Rows">The number of its rows.</param>
/// <param name="Width">The size of a row, in bytes.</param>
/// <param name="DeltaColumns">A bit for each column, set if the column holds each byte's difference from the byte above.</param>
internal sealed record TransposedTable(int Start, int Rows, int Width, int DeltaColumns);

/// <summary>
/// Rearranges an assembly so that it compresses better. The rows of a metadata table seldom repeat, but most of its columns stay the
/// same or count upwards. <c>worker.js</c> restores every byte before .NET sees the assembly.
/// </summary>
internal static class MetadataColumns
{
    /// <summary>A shorter table saves less than its entry in the pack's list costs.</summary>
    private const int MinRows = 32;

    public static SiteFile Transpose(SiteFile assembly)
    {
        using var image = new PEReader(new MemoryStream(assembly.Bytes));
        var metadata = image.GetMetadataReader();
        var bytes = (byte[])assembly.Bytes.Clone();
        var tables = new List<TransposedTable>();
        foreach (var table in Enum.GetValues<TableIndex>().Where(table => metadata.GetTableRowCount(table) >= MinRows))
        {
            var start = image.PEHeaders.MetadataStartOffset + metadata.GetTableMetadataOffset(table);
            tables.Add(Transpose(bytes, start, metadata.GetTableRowCount(table), metadata.GetTableRowSize(table)));
        }

        return assembly with { Bytes = bytes, Tables = tables };
    }

    private static TransposedTable Transpose(byte[] file, int start, int rows, int width)
    {
        var table = file[start..(start + (rows * width))];
        var values = new byte[rows];
        var deltas = new byte[rows];
        var deltaColumns = 0;
        for (var column = 0; column < width; column++)
        {
            for (var row = 0; row < rows; row++)
            {
                values[row] = table[(row * width) + column];
                deltas[row] = unchecked((byte)(values[row] - (row == 0 ? 0 : values[row - 1])));
            }

            var stored = values;
            if (CompressedSize(deltas) < CompressedSize(values))
            {
                stored = deltas;
                deltaColumns |= 1 << column;
            }

            stored.CopyTo(file, start + (column * rows));
        }

        return new TransposedTable(start, rows, width, deltaColumns);
    }

    private static long CompressedSize(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            deflate.Write(bytes);
        }

        return packed.Length;
    }
}
