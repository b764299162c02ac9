using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// The folder of one lab, locked while the lab runs: <c>lab.json</c>, <c>lab.log</c>, <c>traces/</c>, <c>output/</c> with
/// what the nodes print, and a folder for each node. Only its user can look into it. The lock is the system's, so it ends with
/// the process, however that ends.
/// </summary>
public sealed partial class DataFolder : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    internal const string DefaultPath = FolderLab.DefaultFolder;

    /// <summary>What to do about a folder that takes nothing.</summary>
    internal const string Remedy = "Check that its disk has room and that you may write there, or name another folder with --data.";

    private readonly Lock _updates = new();
    private readonly FileStream _lock;

    private DataFolder(string root, FileStream held)
    {
        Root = root;
        _lock = held;
    }

    /// <summary>The absolute path.</summary>
    public string Root { get; }

    /// <summary>The folder belongs to another user, or its file system knows no rights: it could not be closed to others.</summary>
    public bool OthersMayRead { get; private set; }

    /// <summary>What <c>lab.json</c> holds.</summary>
    public RunFile Run { get; private set; } = null!;

    public string Log => Path.Combine(Root, LabFiles.Log);

    /// <summary>Where nodes write their turns for the live verdict, as long as the lab is up.</summary>
    public string Feeds => Path.Combine(Root, LabFiles.Feeds);

    /// <summary>What the nodes show each other in a lab with TLS: see <see cref="LabCertificate"/>.</summary>
    public string Certificate => Path.Combine(Root, LabCertificate.FileName);

    public string NodeFolder(string node) => Path.Combine(Root, node);

    /// <summary>The file that gets what a node prints.</summary>
    public string NodeOutput(string node)
    {
        Directory.CreateDirectory(Path.Combine(Root, LabFiles.Output));
        return Path.Combine(Root, LabFiles.Output, $"{node}.log");
    }

    /// <summary>Takes the folder for a lab, and makes it when there is none.</summary>
    /// <param name="path">Absolute, or relative to the current folder.</param>
    /// <param name="shape">What will run in it.</param>
    /// <param name="fresh">Deletes what an earlier lab left there.</param>
    /// <exception cref="BadInput">The folder belongs to a running lab, to a lab of another shape, or to somebody else.</exception>
    public static DataFolder Open(string path, LabShape shape, bool fresh)
    {
        var root = Path.GetFullPath(path);
        RequireLabs(root);
        var folder = new DataFolder(root, Lock(root));
        try
        {
            if (fresh)
            {
                LabFiles.Delete(root);
            }

            folder.CloseToOthers();

            RequireShape(root, shape);
            folder.Update(_ => RunFile.Read(root) ?? RunFile.For(shape));
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Whether a running lab holds the folder.</summary>
    public static bool IsHeld(string path)
    {
        try
        {
            return FolderLab.IsHeld(Path.GetFullPath(path));
        }
        catch (UnauthorizedAccessException e)
        {
            throw Unreadable(path, e);
        }
    }

    /// <summary>The path of a trace file that a client named: a plain file name, kept inside the lab's folder.</summary>
    /// <exception cref="BadInput">The name has a folder in it, or odd characters.</exception>
    public string TraceFile(string name)
    {
        if (!PlainName().IsMatch(name))
        {
            throw new BadInput(
                $"\"{SafeText.Shorten(name, 60)}\" is not a plain file name: use letters, digits, dot, hyphen and underscore, without a folder. "
                + $"Traces are saved in {Path.Combine(Root, LabFiles.Traces)}.");
        }

        Directory.CreateDirectory(Path.Combine(Root, LabFiles.Traces));
        return Path.Combine(Root, LabFiles.Traces, name);
    }

    /// <summary>Changes what the folder says of itself. Callers may come from several threads.</summary>
    /// <exception cref="BadInput">The folder cannot be written, or its disk is full: it says what it said before.</exception>
    public void Update(Func<RunFile, RunFile> change)
    {
        lock (_updates)
        {
            var run = change(Run);
            try
            {
                run.Write(Root);
            }
            catch (CommandFailed e)
            {
                throw new BadInput($"{e.Message.TrimEnd('.')}. {Remedy}");
            }

            Run = run;
        }
    }

    public void Dispose() => _lock.Dispose();

    public static BadInput Unreadable(string folder, Exception why) =>
        new($"The folder {Path.GetFullPath(folder)} cannot be read ({why.Message}): name one of your own with --data.");

    private static void RequireLabs(string root)
    {
        if (File.Exists(root))
        {
            throw new BadInput($"{root} is a file; --data needs a folder.");
        }

        if (Directory.Exists(root) && RunFile.Read(root) is null && HoldsOtherThings(root))
        {
            throw new BadInput(
                $"The folder {root} is not a lab's data folder (it has no {RunFile.Name} of a lab): name an empty or a new folder with --data.");
        }
    }

    private static bool HoldsOtherThings(string root)
    {
        try
        {
            return Litter.Besides(root).Any(entry => Path.GetFileName(entry) != LabFiles.Lock);
        }
        catch (UnauthorizedAccessException e)
        {
            throw Unreadable(root, e);
        }
    }

    private static FileStream Lock(string root)
    {
        try
        {
            Directory.CreateDirectory(root);
            return new FileStream(Path.Combine(root, LabFiles.Lock), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e) when (e is not DirectoryNotFoundException && IsHeld(root))
        {
            var other = RunFile.Read(root) is { Pid: > 0 } run ? $" (process {run.Pid}, console on port {run.Port})" : "";
            throw new BadInput(
                $"Another lab is running in the folder {root}{other}: stop it with \"lab down --data {ShellWord.Of(root)}\", or name another folder with --data.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"The folder {root} cannot be written ({e.Message}): name another one with --data.");
        }
    }

    /// <summary>A new one at each start of the lab: no node of an earlier one runs any more, and it never grows old.</summary>
    internal void MakeCertificate()
    {
        try
        {
            LabCertificate.Create(Certificate);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"The lab's certificate cannot be written to {Certificate} ({e.Message}). {Remedy}");
        }
        catch (CryptographicException e)
        {
            throw new BadInput($"This system cannot make the certificate that TLS needs ({e.Message}): start the lab without --tls.");
        }
    }

    private static void RequireShape(string root, LabShape shape)
    {
        if (RunFile.Read(root)?.Shape is { } before && before != shape)
        {
            throw new BadInput(
                $"The folder {root} holds the data of {before}, not {shape}. To keep it, run lab up {SwitchesFor(before)}. "
                + $"To delete it and start over, run lab up {SwitchesFor(shape)} --fresh. Or choose another folder with --data.");
        }

        string SwitchesFor(LabShape one) => $"--nodes {one.Nodes}"
            + (one.IsOfProgram ? " --bin PROGRAM -w WORKLOAD" : one.Store == "sqlite" ? "" : $" --store {one.Store}")
            + (root == Path.GetFullPath(DefaultPath) ? "" : $" --data {ShellWord.Of(root)}");
    }

    /// <summary>Folders of earlier labs too: what is in them is what users stored.</summary>
    private void CloseToOthers()
    {
        if (OperatingSystem.IsWindows())
        {
            return; // a folder there takes over the rights of the one above
        }

        try
        {
            foreach (var path in LabFiles.Folders(Root).Prepend(Root))
            {
                if (File.GetUnixFileMode(path) != OwnerOnly)
                {
                    File.SetUnixFileMode(path, OwnerOnly);
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The folder is another user's, who let this one write there; or a file system without rights.
        }

        OthersMayRead = (File.GetUnixFileMode(Root) & ~OwnerOnly) != 0;
    }

    [GeneratedRegex(@"^[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}\z")]
    private static partial Regex PlainName();
}
