using ActorLab.Cluster;

namespace ActorLab.Lab;

/// <summary>Picks out the lines of one node's trace that an idle leader and its followers keep repeating.</summary>
internal sealed class HeartbeatFilter
{
    private readonly Dictionary<(string?, string, string?, string), string> _lastNews = [];

    /// <summary>Must see every line, in order.</summary>
    public bool Hides(TraceLine line)
    {
        if (line.Scenario is null || AlgorithmIndex.FindForm(line.Scenario)?.Leading?.NewsIn(line.Text) is not { } news)
        {
            return false;
        }

        var link = (line.Scenario, line.Where, line.Peer, line.Kind);
        if (news == "" || _lastNews.GetValueOrDefault(link) == news)
        {
            return true;
        }

        _lastNews[link] = news;
        return false;
    }
}
