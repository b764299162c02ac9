using System.Security.Cryptography.X509Certificates;
using System.Text;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>What a joined machine keeps: its certificate, its lab's fingerprint and the disks of its nodes. Locked while the agent runs.</summary>
public sealed class AgentFolder : IDisposable
{
    public const string Default = ".lab-machine";

    private readonly string _root;
    private readonly FileStream _lock;

    /// <exception cref="BadInput">It is in use, holds something else, or cannot be written.</exception>
    public AgentFolder(string path)
    {
        _root = Path.GetFullPath(path);
        var lockFile = Path.Combine(_root, "machine.lock");
        try
        {
            LabToken.CreatePrivateDirectory(_root);
            if (!File.Exists(lockFile) && Litter.Besides(_root).Any())
            {
                throw new BadInput($"The folder {_root} holds files that lab join did not make: name an empty or a new folder with --data.");
            }

            _lock = new FileStream(lockFile, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            LabFingerprint = File.Exists(FingerprintFile) ? File.ReadAllText(FingerprintFile) : null;
        }
        catch (IOException e)
        {
            throw new BadInput($"The folder {_root} cannot be used ({e.Message}): end the other lab join if one runs there, or name another folder with --data.");
        }

        Certificate = MachineIdentity.In(_root);
    }

    public X509Certificate2 Certificate { get; }

    /// <summary>Of the only lab that may command this machine; null before the first join.</summary>
    public string? LabFingerprint { get; private set; }

    private string FingerprintFile => Path.Combine(_root, "lab.fingerprint");

    public void Trust(string fingerprint)
    {
        PrivateFile.Write(FingerprintFile, Encoding.ASCII.GetBytes(fingerprint));
        LabFingerprint = fingerprint;
    }

    /// <summary>Holds a folder for each node of that lab.</summary>
    public string DisksOf(Guid lab) => Directory.CreateDirectory(Path.Combine(_root, "labs", $"{lab:n}")).FullName;

    /// <summary>The folder for what matters only until the lab ends. Those of earlier sessions are deleted.</summary>
    public string BeginSession(Guid session)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_root, "session", $"{session:n}"));
        foreach (var earlier in folder.Parent!.GetDirectories().Where(one => one.Name != folder.Name))
        {
            earlier.Delete(recursive: true);
        }

        return folder.FullName;
    }

    public void Dispose()
    {
        Certificate.Dispose();
        _lock.Dispose();
    }
}
