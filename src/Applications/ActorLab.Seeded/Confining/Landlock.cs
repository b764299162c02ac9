using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>Has Linux forbid writing, making, moving and deleting files outside some paths. Threads and children inherit that.</summary>
internal static unsafe class Landlock
{
    private const int CreateRules = 444, AddRule = 445, Restrict = 446;

    /// <summary>Writing to a file and truncating it; then also making, removing and moving entries of a folder.</summary>
    private const long OfFiles = 0x4002, OfFolders = OfFiles | 0x3FF0;

    /// <summary>The third version, of Linux 6.2, is the first that covers every way to change what a file contains.</summary>
    public static bool IsAvailable => Version >= 3;

    private static nint Version => syscall(CreateRules, 0, 0, 1, 0);

    /// <param name="writable">Files and folders. One that does not exist is left out.</param>
    /// <param name="allThreads">Whether the threads that run already are included, which takes the eighth version.</param>
    /// <exception cref="CannotSimulate">Linux refuses.</exception>
    public static void Apply(IEnumerable<string> writable, bool allThreads)
    {
        const int synchronizeThreads = 8;
        var handled = OfFolders;
        var rules = (int)syscall(CreateRules, (nint)(&handled), sizeof(long), 0, 0);
        var rule = stackalloc long[2];
        foreach (var path in writable)
        {
            rule[0] = Directory.Exists(path) ? OfFolders : OfFiles;
            rule[1] = open(path, OnlyPath);
            _ = syscall(AddRule, rules, 1, (nint)rule, 0);
            _ = close((int)rule[1]);
        }

        if (syscall(Restrict, rules, allThreads && Version >= 8 ? synchronizeThreads : 0, 0, 0) != 0)
        {
            throw Confinement.Failed();
        }

        _ = close(rules);
    }
}
