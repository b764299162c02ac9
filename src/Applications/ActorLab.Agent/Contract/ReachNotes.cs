using System.Net;

namespace ActorLab.Agent;

/// <summary>
/// What only the agent knows, and what the lab needs to decide a connection: the names that the program has looked up, and where its own
/// stores are. It is a file, because the lab must have a note before the connection that follows it, and an event could come later.
/// </summary>
public sealed class ReachNotes(string file)
{
    private const string Store = "store";
    private const int MaxNotes = 1_000;

    private readonly HashSet<string> _written = [];

    /// <summary>As entries of an <see cref="Allowance"/>.</summary>
    public List<string> Stores => Read(Store);

    /// <summary>The latest comes last.</summary>
    public List<string> NamesOf(IPAddress address) => Read($"{address}");

    /// <summary>An address as the program has named it.</summary>
    public string Shown(IPEndPoint target) => NamesOf(target.Address) is [.., var name] ? $"{name}:{target.Port}" : $"{target}";

    public void AddName(string address, string name) => Add(address, name);

    public void AddStore(string entry) => Add(Store, entry);

    private void Add(string key, string value)
    {
        var line = $"{key} {value}\n";
        lock (_written)
        {
            if (_written.Count < MaxNotes && _written.Add(line))
            {
                Try(() => File.AppendAllText(file, line));
            }
        }
    }

    private List<string> Read(string key)
    {
        var values = new List<string>();
        Try(() => values.AddRange(
            File.ReadLines(file).Take(MaxNotes).Select(line => line.Split(' ', 2)).Where(note => note is [_, _] && note[0] == key)
                .Select(note => note[1])));
        return values;
    }

    private static void Try(Action access)
    {
        try
        {
            access();
        }
        catch (IOException)
        {
            // There is no note yet, or the disk is full. Without a note, less is allowed.
        }
    }
}
