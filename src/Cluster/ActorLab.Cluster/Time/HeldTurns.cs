namespace ActorLab.Cluster;

/// <summary>The turns of a scenario's roles and what they sent, until the lab asks for them. Bounded, and safe for any thread.</summary>
internal sealed class HeldTurns
{
    private const int MaxKept = 500;

    private readonly Lock _lock = new();
    private List<Happening> _turns = [];
    private List<(Address From, SentMessage Sent)> _sent = [];

    public void Add(Happening turn)
    {
        lock (_lock)
        {
            Keep(_turns, turn);
        }
    }

    public void Add(Address from, SentMessage sent)
    {
        lock (_lock)
        {
            Keep(_sent, (from, sent));
        }
    }

    public (List<Happening> Turns, List<(Address From, SentMessage Sent)> Sent) Take()
    {
        lock (_lock)
        {
            var taken = (_turns, _sent);
            (_turns, _sent) = ([], []);
            return taken;
        }
    }

    private static void Keep<T>(List<T> kept, T item)
    {
        if (kept.Count < MaxKept)
        {
            kept.Add(item);
        }
    }
}
