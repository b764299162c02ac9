using System.Text;

namespace ActorLab.Playground;

/// <summary>Lets the lab's own readers, which take paths, read what was dropped on the page. A browser's files are in memory.</summary>
internal static class LabFiles
{
    public static T Read<T>(string text, Func<string, T> load) => Read(Encoding.UTF8.GetBytes(text), load);

    /// <exception cref="BadInput">The reader refuses it.</exception>
    public static T Read<T>(byte[] contents, Func<string, T> load)
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllBytes(path, contents);
            return load(path);
        }
        catch (BadInput refusal)
        {
            throw new BadInput(refusal.Message.Replace(path, "This file", StringComparison.Ordinal));
        }
        finally
        {
            File.Delete(path);
        }
    }
}
