using ActorLab.Cluster.Inspection;
using ActorLab.Console;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Cluster;

/// <summary>Reads a HOCON file with what it includes.</summary>
internal static class HoconFile
{
    private const int MostBytes = 4 << 20;

    /// <summary>More than anybody writes, and few enough for the stack where a file includes itself.</summary>
    private const int MostIncludes = 100;

    /// <param name="path">Files that it includes are looked for beside it.</param>
    /// <exception cref="NodeRefusal">It cannot be read, or is no HOCON.</exception>
    public static Config Read(string path)
    {
        var includes = 0;
        try
        {
            return ConfigurationFactory.ParseString(TextOf(path), Include);
        }
        catch (Exception e)
        {
            throw new NodeRefusal($"The HOCON file {path} cannot be read: {e.Message}", e);
        }

        HoconRoot Include(string name)
        {
            if (++includes > MostIncludes)
            {
                throw new FormatException($"{name} includes itself, or there are more than {MostIncludes} includes.");
            }

            try
            {
                return Parser.Parse(TextOf(Path.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, name)), Include);
            }
            catch (BadInput mistake)
            {
                throw new FormatException($"{name}: {mistake.Message}", mistake);
            }
        }
    }

    private static string TextOf(string path)
    {
        var text = TextFile.Read(path, MostBytes);
        HoconOutline.WithoutSlips(text);
        return text;
    }
}
