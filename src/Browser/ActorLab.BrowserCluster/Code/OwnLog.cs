using System.Reflection;
using System.Text;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.BrowserCluster;

/// <summary>What a reader's code logs or prints, with the failures of its actors and the messages of theirs that nobody handles.</summary>
public sealed class OwnLog : TextWriter
{
    public const int MaxKept = 10_000;
    public const int MaxPrintedLength = 4_000;

    private const int MaxInFrame = 60;
    private const int MaxLength = 400;

    private readonly Assembly[] _own;
    private readonly Queue<AkkaLogLine> _lines = new();

    /// <summary>By node, the line that it has begun to print.</summary>
    private readonly Dictionary<string, StringBuilder> _printing = [];

    private AkkaLogLine[]? _newest;
    private int _untaken;

    /// <summary>From now on it takes all that is written to the console.</summary>
    public OwnLog(Assembly[] own)
    {
        _own = own;
        System.Console.SetOut(this);
        System.Console.SetError(this);
    }

    /// <summary>The last lines, the newest first.</summary>
    public AkkaLogLine[] Lines => _newest ??= [.. _lines.Reverse().Take(MaxInFrame)];

    /// <summary>All that are kept, the oldest first.</summary>
    public IEnumerable<AkkaLogLine> All => _lines;

    /// <summary>The first lines that a real console would show too, and those that were typed.</summary>
    public List<PrintedLine> Printed { get; } = [];

    public override Encoding Encoding => Encoding.UTF8;

    /// <param name="system">Without a cluster, all of its log is shown. A cluster's own lines are in the inspector's log.</param>
    /// <param name="node">Where it runs.</param>
    /// <param name="level">The lowest that is shown.</param>
    public void Watch(ExtendedActorSystem system, string node, LogLevel level = LogLevel.InfoLevel)
    {
        EventTap.On(system, Hear, typeof(LogEvent), typeof(AllDeadLetters));

        void Hear(object message)
        {
            if (message is LogEvent line && line.LogLevel() >= level && IsShown(line, system.Settings.HasCluster))
            {
                Add(node, line);
                if (IsOfOwnCode(line))
                {
                    AddPrinted(node, PrintedAs.Log, $"{line.Message}");
                }
            }
            else if (message is AllDeadLetters letter and not SuppressedDeadLetter && IsOwn(letter.Message))
            {
                var fate = letter is UnhandledMessage ? "was not handled by" : "was not delivered to";
                Add(node, "warn", $"{letter.Message.GetType().Name} {fate} {letter.Recipient?.Path.ToStringWithoutAddress()}.");
            }
        }
    }

    /// <summary>The lines since the last call, the oldest first.</summary>
    public AkkaLogLine[] TakeNew()
    {
        AkkaLogLine[] lines = _untaken == 0 ? [] : [.. _lines.TakeLast(_untaken)];
        _untaken = 0;
        return lines;
    }

    public override void Write(char value)
    {
        if (EventLoop.Current.Process is not NodeProcess { IsDead: false, Name: var node })
        {
            return;
        }

        if (!_printing.TryGetValue(node, out var line))
        {
            line = _printing[node] = new StringBuilder();
        }

        if (value == '\n')
        {
            var text = $"{line}".TrimEnd('\r');
            line.Clear();
            AddPrinted(node, PrintedAs.Console, text);
            Add(node, "info", text);
        }
        else if (line.Length < MaxPrintedLength)
        {
            line.Append(value);
        }
    }

    /// <summary>Shows a line that has no end yet, such as a prompt.</summary>
    public void Flush(string node)
    {
        if (_printing.Remove(node, out var line) && line.Length > 0)
        {
            AddPrinted(node, PrintedAs.Console, $"{line}");
            Add(node, "info", $"{line}");
        }
    }

    public void AddPrinted(string node, PrintedAs kind, string text)
    {
        var loop = EventLoop.Current;
        if (kind != PrintedAs.Typed)
        {
            loop.Variation?.LetOthersOvertake(loop);
        }

        if (kind == PrintedAs.Typed || (Printed.Count < MaxKept && !loop.Process.IsDead && !string.IsNullOrWhiteSpace(text)))
        {
            Printed.Add(new PrintedLine(loop.Now, node, kind, text));
        }
    }

    public void Add(string node, string level, string text)
    {
        _newest = null;
        _untaken++;
        _lines.Enqueue(new AkkaLogLine(Reported.Now, node, level, SafeText.Shorten(OwnAssemblies.WithoutNumbers(text), MaxLength)));
        if (_lines.Count > MaxKept)
        {
            _lines.Dequeue();
        }
    }

    private void Add(string node, LogEvent line)
    {
        var text = NodeHistory.TextOf(line);
        if (line.Cause?.GetBaseException() is { } cause)
        {
            text += text == cause.Message ? $" ({cause.GetType().Name})" : $" ({cause.GetType().Name}: {cause.Message})";
        }

        var actor = line.LogSource.Split('#')[0].Split(" (akka")[0].Split('/')[^1].TrimEnd(']');
        Add(node, line switch { Error => "error", Warning => "warn", _ => "info" }, $"[{actor}] {text}");
    }

    private bool IsOfOwnCode(LogEvent line) => _own.Contains(line.LogClass?.Assembly)
        || (line is not Debug && typeof(ActorSystem).IsAssignableFrom(line.LogClass));

    private bool IsOwn(object? message) => message is string or int or long || _own.Contains(message?.GetType().Assembly);

    private bool IsShown(LogEvent line, bool hasCluster) => line.Cause?.GetBaseException() switch
    {
        CodeHalted => false,
        Newtonsoft.Json.JsonException or System.Runtime.Serialization.SerializationException => true,
        null when line is Info && $"{line.Message}".Contains("dead letters encountered", StringComparison.Ordinal) => false, // told above
        _ when !hasCluster => true,
        _ when typeof(SupervisorStrategy).IsAssignableFrom(line.LogClass) =>
            line.LogSource.Contains("/user/", StringComparison.Ordinal) || line.LogSource.Contains("/sharding/", StringComparison.Ordinal),
        _ when typeof(ActorSystem).IsAssignableFrom(line.LogClass) || line.LogClass == typeof(DummyClassForStringSources) =>
            CodeGuard.HasRunInStep,
        _ => _own.Contains(line.LogClass?.Assembly),
    };
}
