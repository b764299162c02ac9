using System.Globalization;

namespace ActorLab.Agent;

/// <summary>An <c>Ask</c> that the lab watches.</summary>
public interface IWatchedAsk
{
    /// <summary>Whether it has its answer, has timed out or was cancelled.</summary>
    bool HasEnded { get; }

    bool IsAnswered { get; }

    /// <summary>The name of its message's type; null if the question is Akka's or the lab's, and not the program's.</summary>
    string? Question { get; }
}

/// <summary>Some of a program's own requests, which have all ended in the same way.</summary>
/// <param name="Began">When the first was sent, in microseconds since the Unix epoch.</param>
/// <param name="Ended">When they were seen to have ended.</param>
/// <param name="Count">How many they are.</param>
/// <param name="IsAnswered">Whether they were answered.</param>
/// <param name="Example">The <see cref="IWatchedAsk.Question"/> of one of them.</param>
public sealed record AskReport(long Began, long Ended, int Count, bool IsAnswered, string Example)
{
    /// <summary>Reads what <see cref="Tell"/> has sent.</summary>
    public static AskReport Of(AgentEvent told)
    {
        var fields = told.Text.Split(' ');
        return new(
            long.Parse(fields[0], CultureInfo.InvariantCulture), told.At, int.Parse(fields[1], CultureInfo.InvariantCulture),
            bool.Parse(fields[2]), told.Subject);
    }

    public void Tell() =>
        AgentEvent.Tell(AgentEventKind.Asked, Example, string.Create(CultureInfo.InvariantCulture, $"{Began} {Count} {IsAnswered}"));
}

/// <summary>
/// Counts how a program's own <c>Ask</c>s end. A program that catches its timeouts looks healthy to every other check. Safe for any thread.
/// </summary>
public sealed class AskWatch
{
    /// <summary>Of a program that asks more often, only a sample is watched.</summary>
    private const int MaxWatched = 1_000;

    /// <summary>An <c>Ask</c> without a timeout never ends, so after this time it counts as unanswered.</summary>
    private const long OverdueMicros = 20_000_000;

    private readonly Lock _gate = new();
    private readonly List<(IWatchedAsk Ask, long Began, bool IsOverdue)> _watched = [];

    public void Add(IWatchedAsk ask, long now)
    {
        // A busy program's threads need not wait for each other only to find that there is no room.
        if (_watched.Count < MaxWatched)
        {
            lock (_gate)
            {
                _watched.Add((ask, now, IsOverdue: false));
            }
        }
    }

    /// <summary>What has happened since the last call. An overdue <c>Ask</c> that is answered after all is in two reports.</summary>
    public List<AskReport> Report(long now)
    {
        var news = new List<(string? Question, long Began, bool IsAnswered)>();
        lock (_gate)
        {
            var earlier = _watched.ToArray();
            _watched.Clear();
            foreach (var (ask, began, wasOverdue) in earlier)
            {
                var isOverdue = now - began > OverdueMicros;
                if (!ask.HasEnded)
                {
                    _watched.Add((ask, began, isOverdue));
                    if (isOverdue && !wasOverdue)
                    {
                        news.Add((ask.Question, now, IsAnswered: false)); // It may be as old as the start of the cluster.
                    }
                }
                else if (ask.IsAnswered || !wasOverdue)
                {
                    news.Add((ask.Question, began, ask.IsAnswered));
                }
            }
        }

        return
        [
            .. from ask in news
               where ask.Question is not null
               group ask by ask.IsAnswered into alike
               select new AskReport(alike.Min(ask => ask.Began), now, alike.Count(), alike.Key, alike.First().Question!),
        ];
    }
}
