using System.Reflection;
using System.Text;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Core;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.BrowserCluster;

/// <summary>What a reader's actors log or print, with their failures and the messages of theirs that nobody handles.</summary>
internal sealed class OwnLog(Assembly own) : TextWriter
{
    private const int MaxLines = 60;
    private const int MaxLength = 400;

    private readonly Queue<AkkaLogLine> _lines = new();
    private readonly StringBuilder _printed = new();

    /// <summary>The newest first.</summary>
    public AkkaLogLine[] Lines => [.. _lines.Reverse()];

    public override Encoding Encoding => Encoding.UTF8;

    public void Watch(ExtendedActorSystem system, string node) =>
        EventTap.On(system, message => Hear(node, message), typeof(LogEvent), typeof(AllDeadLetters));

    public override void Write(char value)
    {
        if (value == '\n')
        {
            Add((EventLoop.Current.Process as NodeProcess)?.Name ?? "", "info", $"{_printed}");
            _printed.Clear();
        }
        else if (_printed.Length <= MaxLength)
        {
            _printed.Append(value);
        }
    }

    public void Add(string node, string level, string text)
    {
        _lines.Enqueue(new AkkaLogLine(Reported.Now, node, level, SafeText.Shorten(text, MaxLength)));
        if (_lines.Count > MaxLines)
        {
            _lines.Dequeue();
        }
    }

    private void Hear(string node, object message)
    {
        if (message is LogEvent line && IsShown(line))
        {
            var text = NodeHistory.TextOf(line);
            if (line.Cause?.GetBaseException() is { } cause)
            {
                text += text == cause.Message ? $" ({cause.GetType().Name})" : $" ({cause.GetType().Name}: {cause.Message})";
            }

            var actor = line.LogSource.Split('#')[0].Split('/')[^1].TrimEnd(']');
            Add(node, line switch { Error => "error", Warning => "warn", _ => "info" }, $"[{actor}] {text}");
        }
        else if (message is AllDeadLetters letter && letter.Message?.GetType().Assembly == own)
        {
            var fate = letter is UnhandledMessage ? "was not handled by" : "was not delivered to";
            Add(node, "warn", $"{letter.Message.GetType().Name} {fate} {letter.Recipient?.Path.ToStringWithoutAddress()}.");
        }
    }

    private bool IsShown(LogEvent line) => line.Cause?.GetBaseException() switch
    {
        CodeHalted => false,
        Newtonsoft.Json.JsonException or System.Runtime.Serialization.SerializationException => true,
        _ when typeof(SupervisorStrategy).IsAssignableFrom(line.LogClass) =>
            line.LogSource.Contains("/user/", StringComparison.Ordinal) || line.LogSource.Contains("/sharding/", StringComparison.Ordinal),
        _ when typeof(ActorSystem).IsAssignableFrom(line.LogClass) || line.LogClass == typeof(DummyClassForStringSources) =>
            CodeGuard.HasRunInStep,
        _ => line.LogClass?.Assembly == own,
    };
}
