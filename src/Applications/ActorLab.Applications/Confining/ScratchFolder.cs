using System.Diagnostics;
using ActorLab.Cluster;

namespace ActorLab.Applications;

/// <summary>The temporary folder of a pool's workers, or of a lab's nodes. On Unix it is removed even if the lab is killed.</summary>
internal sealed class ScratchFolder : IDisposable
{
    private readonly Process? _sweeper;

    public ScratchFolder(string prefix = "actorlab-seeded-")
    {
        Path = Directory.CreateTempSubdirectory(prefix).FullName;
        _sweeper = OperatingSystem.IsWindows() ? null : ChildProcesses.RemoveAfterDeath(Path);
    }

    public string Path { get; }

    public void Dispose()
    {
        FileTree.Delete(Path);
        _sweeper?.Kill();
        _sweeper?.Dispose();
    }
}
