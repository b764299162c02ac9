using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>Knows the system calls that change files, and which files a call would change.</summary>
public static class FileCalls
{
    private const int None = -1, Open = 2, OpenAt = 257, OpenWithStruct = 437;
    private const int Writes = 0x203, Creates = 0x40;

    private static readonly Operand[] Attributes =
    [
        new([90, 92, 132, 235, 188, 197], None, Path: 0), // chmod, chown, utime, utimes, setxattr, removexattr
        new([94, 189, 198], None, Path: 0) { FollowsLink = false },
        new([91, 93, 190, 199], Descriptor: 0, None),
        new([261, 268], Descriptor: 0, Path: 1), // futimesat, fchmodat
        new([463, 466], Descriptor: 0, Path: 1) { Flags = 2 }, // setxattrat, removexattrat
        new([280, 452], Descriptor: 0, Path: 1) { Flags = 3 }, // utimensat, fchmodat2
        new([260], Descriptor: 0, Path: 1) { Flags = 4 }, // fchownat
    ];

    private static readonly Operand[] Contents =
    [
        new([Open, 85], None, Path: 0) { Needs = Existence.Either }, // and creat
        new([OpenAt, OpenWithStruct], Descriptor: 0, Path: 1) { Needs = Existence.Either },
        new([76], None, Path: 0), // truncate
        new([84, 87, 82, 86], None, Path: 0) { FollowsLink = false }, // rmdir, unlink; the source of rename and link
        new([263, 264, 316, 265], Descriptor: 0, Path: 1) { FollowsLink = false }, // the same with a folder's descriptor
        new([82], None, Path: 1) { FollowsLink = false, Needs = Existence.Either }, // the target of rename
        new([264, 316], Descriptor: 2, Path: 3) { FollowsLink = false, Needs = Existence.Either },
        new([83, 133], None, Path: 0) { Needs = Existence.Missing }, // mkdir, mknod
        new([258, 259], Descriptor: 0, Path: 1) { Needs = Existence.Missing },
        new([86, 88], None, Path: 1) { Needs = Existence.Missing }, // link, symlink
        new([265], Descriptor: 2, Path: 3) { Needs = Existence.Missing }, // linkat
        new([266], Descriptor: 1, Path: 2) { Needs = Existence.Missing }, // symlinkat
    ];

    private static readonly ILookup<int, Operand> Operands = Attributes.Concat(Contents)
        .SelectMany(operand => operand.Calls, (operand, call) => (operand, call)).ToLookup(one => one.call, one => one.operand);

    /// <summary>What a path must be for its call to succeed.</summary>
    private enum Existence
    {
        Existing,
        Missing,
        Either,
    }

    /// <summary>The calls that change a file's mode, owner, dates or attributes. <see cref="Landlock"/> covers all others.</summary>
    public static IEnumerable<int> OfAttributes => Attributes.SelectMany(operand => operand.Calls);

    /// <summary>Has a filter ask its listener about every call that may change a file.</summary>
    public static void AskAboutAll(CallFilter filter)
    {
        filter.AddIfAnyBit(CallFilter.AskListener, Open, argument: 1, Writes | Creates);
        filter.AddIfAnyBit(CallFilter.AskListener, OpenAt, argument: 2, Writes | Creates);
        filter.Add(CallFilter.AskListener, Operands.Select(one => one.Key).Except([Open, OpenAt]));
    }

    public static bool Has(int call) => Operands.Contains(call);

    /// <summary>The resolved paths that a call would change. One for which the call fails anyway is left out.</summary>
    /// <returns>Null if the caller's memory cannot be read.</returns>
    public static List<string>? ChangedBy(SystemCall call)
    {
        const int noFollow = 0x100;
        var arguments = call.Arguments;
        var changed = new List<string>();
        var flags = OpenFlagsOf(call);
        foreach (var operand in Operands[call.Number])
        {
            if ((operand.Path == None || arguments[operand.Path] == 0 ? "" : call.ReadText(arguments[operand.Path])) is not { } text)
            {
                return null;
            }

            var path = call.PathFor(operand.Descriptor == None ? SystemCall.CurrentFolder : (int)arguments[operand.Descriptor], text);
            var followsLink = text.Length == 0
                || (operand.FollowsLink && (operand.Flags == None || (arguments[operand.Flags] & noFollow) == 0));
            var existing = Resolve(path, followsLink);
            if (existing is not null && operand.Needs != Existence.Missing && (flags & Writes) != 0)
            {
                changed.Add(existing);
            }
            else if (existing is null && operand.Needs != Existence.Existing && (flags & Creates) != 0 && ResolveNew(path) is { } made)
            {
                changed.Add(made);
            }
        }

        return changed;
    }

    /// <returns>Where a file with this path would be made; null if its folder is missing.</returns>
    public static string? ResolveNew(string path)
    {
        var name = path.TrimEnd('/');
        return Resolve(Path.GetDirectoryName(name) ?? "/") is { } folder ? Path.Join(folder, Path.GetFileName(name)) : null;
    }

    /// <summary>A call that is not one of the forms of <c>open</c> has all flags.</summary>
    private static long OpenFlagsOf(SystemCall call) => call.Number switch
    {
        Open => call.Arguments[1],
        OpenAt => call.Arguments[2],
        OpenWithStruct when call.Read(call.Arguments[2], sizeof(long)) is { Length: sizeof(long) } how => BitConverter.ToInt64(how),
        _ => Writes | Creates,
    };

    /// <summary>A file that some calls name, with the places of the arguments that name it.</summary>
    private sealed record Operand(int[] Calls, int Descriptor, int Path)
    {
        public int Flags { get; init; } = None;

        public bool FollowsLink { get; init; } = true;

        public Existence Needs { get; init; }
    }
}
