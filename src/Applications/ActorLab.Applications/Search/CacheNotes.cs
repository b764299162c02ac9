using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>A folder in the user's cache that has a small file for each kept run.</summary>
internal static class CacheNotes
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(90);

    /// <summary>Makes the folder, for this user alone, and deletes the notes that have run out.</summary>
    public static void Prepare(string path)
    {
        var folder = Directory.CreateDirectory(path);
        RuntimeCache.MakePrivate(folder);
        foreach (var old in folder.GetFiles().Where(file => DateTime.UtcNow - file.LastWriteTimeUtc > KeptFor))
        {
            old.Delete();
        }
    }
}
