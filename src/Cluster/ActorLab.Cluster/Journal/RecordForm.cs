using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Text;

namespace ActorLab.Cluster;

/// <summary>
/// The form of what a role puts on its disk, whole or as changes. Its identity stands beside each journal event and each checkpoint, and one
/// that this version does not know is refused: read by position, its fields would change places without a word.
/// </summary>
internal sealed class RecordForm
{
    private static readonly ConcurrentDictionary<Type, (RecordForm Disk, RecordForm Change)> Known = [];

    private readonly Type _type;
    private readonly string? _released;
    private readonly Dictionary<string, Func<byte[], byte[]>> _earlier;

    internal RecordForm(Type type, string? released, IEnumerable<EarlierForm> earlier)
    {
        (_type, _released) = (type, released);
        Id = IdOf(type);
        _earlier = earlier.Where(form => form.Now == type).ToDictionary(form => form.Form ?? IdOf(form.Earlier!), form => form.Convert);
    }

    /// <summary>16 hexadecimal digits: a hash of <see cref="FormText"/>.</summary>
    public string Id { get; }

    /// <summary>Of a disk as a whole, as checkpoints have it.</summary>
    public static RecordForm OfDisk(Type disk) => Of(disk).Disk;

    /// <summary>Of its changes, as journal events have them.</summary>
    public static RecordForm OfChange(Type disk) => Of(disk).Change;

    /// <summary>What has it.</summary>
    public Type Type => _type;

    /// <summary>Whether this version reads a form: today's, or one from which it can convert.</summary>
    public bool Reads(string form) => form == Id || _earlier.ContainsKey(form);

    /// <summary>The bytes as this version reads them.</summary>
    /// <param name="form">What stood beside them; null for nothing, as the first release stored them.</param>
    /// <param name="bytes">What was stored.</param>
    /// <exception cref="UnknownForm">They have a form of which this version knows nothing.</exception>
    public ReadOnlySpan<byte> Read(string? form, ReadOnlySpan<byte> bytes)
    {
        // Disks of which the release knew nothing, those of a user's own algorithm, are taken for what they are now.
        var was = form ?? _released ?? Id;
        return was == Id ? bytes
            : _earlier.TryGetValue(was, out var convert) ? convert(bytes.ToArray())
            : throw new UnknownForm($"it has {_type.Name} in the form {was}, and this version reads the form {Id}");
    }

    private static string IdOf(Type type) => XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(FormText.Of(type))).ToString("x16");

    private static (RecordForm Disk, RecordForm Change) Of(Type disk) => Known.GetOrAdd(disk, static disk =>
    {
        var change = disk.GetInterfaces().SingleOrDefault(type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IDeltaDisk<,>));
        var earlier = EarlierForm.DeclaredBy(disk);
        return (Form(disk), Form(change?.GetGenericArguments()[1] ?? disk));

        RecordForm Form(Type type) => new(type, ReleasedForms.Of(type), earlier);
    });
}

/// <summary>The forms of the first release, which stored none beside its data: released-forms.txt, a type and its form in each line.</summary>
internal static class ReleasedForms
{
    public static IReadOnlyDictionary<string, string> All { get; } = Read();

    public static string? Of(Type type) => All.GetValueOrDefault(type.ToString());

    private static Dictionary<string, string> Read()
    {
        using var text = new StreamReader(typeof(ReleasedForms).Assembly.GetManifestResourceStream("released-forms.txt")!);
        return text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(line => line.Split(' ')).ToDictionary(words => words[0], words => words[1]);
    }
}

/// <summary>What a role kept is whole, and written by a version with other records.</summary>
internal sealed class UnknownForm(string what) : Exception(what);
