using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Copies Akka's log to the lab, beside the application's own loggers. A flood costs the application little.</summary>
internal sealed class LogRelay
{
    private const int MaxLinesPerSecond = 200;

    private readonly Lock _gate = new();
    private (long Second, int Lines) _told;

    public void Tell(LogEvent line)
    {
        int count;
        lock (_gate)
        {
            var second = Environment.TickCount64 / 1_000;
            count = _told.Second == second ? _told.Lines + 1 : 1;
            _told = (second, count);
        }

        if (count == MaxLinesPerSecond + 1)
        {
            AgentEvent.Tell(AgentEventKind.Log, "warn", $"More than {MaxLinesPerSecond} lines in this second: the rest are left out.");
        }
        else if (count <= MaxLinesPerSecond)
        {
            var level = line switch { Error => "error", Warning => "warn", Info => "info", _ => "debug" };
            var text = NodeHistory.TextOf(line);
            var cause = line.Cause?.Message;
            if (line.Cause is { } failure && cause == text)
            {
                cause = $"{failure.GetType().Name} in {line.LogSource}";
                AgentEvent.Tell(AgentEventKind.ActorFailed, failure.GetType().Name.Split('`')[0], text);
            }

            AgentEvent.Tell(AgentEventKind.Log, level, cause is null ? text : $"{text} ({cause})");
        }
    }
}
