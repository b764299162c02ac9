namespace ActorLab.Site;

/// <summary>Keeps what is slow to make from one run to the next. Several processes may share the folder.</summary>
internal sealed class BuildCache(string folder)
{
    /// <param name="name">What it is. Only the newest version of it is kept.</param>
    /// <param name="version">Changes whenever <paramref name="make"/> would give something else.</param>
    /// <param name="make">Called if this version is not kept.</param>
    public byte[] Get(string name, string version, Func<byte[]> make)
    {
        var versions = Directory.CreateDirectory(Path.Combine(folder, name));
        var file = Path.Combine(versions.FullName, version);
        if (File.Exists(file))
        {
            return File.ReadAllBytes(file);
        }

        var content = make();
        var unfinished = Path.Combine(folder, Path.GetRandomFileName());
        File.WriteAllBytes(unfinished, content);
        File.Move(unfinished, file, overwrite: true);
        foreach (var older in versions.GetFiles().Where(kept => kept.Name != version))
        {
            older.Delete();
        }

        return content;
    }
}
