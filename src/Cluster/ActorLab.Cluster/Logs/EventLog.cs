namespace ActorLab.Cluster;

/// <summary>
/// The notes of a node's roles and the messages of its process, in one log. Notes are limited in rate, so that an algorithm under
/// full load does not spend its time here; the log says where it left some out.
/// </summary>
/// <param name="folder">Of its <see cref="LogFiles"/>; null to keep nothing.</param>
/// <param name="node">Whose log.</param>
/// <param name="now">The node's clock, which stamps the lines.</param>
/// <param name="time">Measures the rate.</param>
internal sealed class EventLog(string? folder, NodeId node, Func<long> now, TimeProvider time) : IDisposable
{
    public const int MaxNotesPerSecond = 500;

    private const int MaxText = 2_000;

    private readonly Lock _lock = new();
    private LogFiles? _files = folder is null ? null : new LogFiles(folder);
    private long _second = time.GetTimestamp();
    private int _notes;

    public LogPage Read(long after) => folder is null ? new LogPage([], after) : LogFiles.Read(folder, after);

    /// <summary>Writes a line of the process.</summary>
    public void Write(string level, string text) => Append(new LogLine(now(), node.Name, "node", level, SafeText.Shorten(text, MaxText)));

    /// <summary>Writes a role's note, with the reading of its clock in that turn.</summary>
    public void Note(string source, string text, RoleClock clock, ClockReading reading)
    {
        if (folder is not null && HasRoom())
        {
            clock.Keep(); // after a crash the role must not count this turn again
            Append(new LogLine(
                now(), node.Name, source, "info", SafeText.Shorten(text, MaxText), RequestNotes.IdIn(text), new LogClock(reading.Of!.Start, clock.Self, reading.Ticks)));
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _files?.Dispose();
            _files = null;
        }
    }

    private bool HasRoom()
    {
        lock (_lock)
        {
            if (time.GetElapsedTime(_second) >= TimeSpan.FromSeconds(1))
            {
                (_second, _notes) = (time.GetTimestamp(), 0);
            }

            if (++_notes == MaxNotesPerSecond + 1)
            {
                Write("warn", $"The roles wrote more than {MaxNotesPerSecond} notes in this second: the rest are left out.");
            }

            return _notes <= MaxNotesPerSecond;
        }
    }

    private void Append(LogLine line)
    {
        lock (_lock)
        {
            try
            {
                _files?.Append(line);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException)
            {
                // A full disk, or a limit on the size of files, costs this line. It must not stop the role.
            }
        }
    }
}
