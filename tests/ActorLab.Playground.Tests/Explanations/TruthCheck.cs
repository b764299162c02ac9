using ActorLab.BrowserCluster;

namespace ActorLab.Tests.Playground;

/// <summary>How much was checked, and what was wrong.</summary>
internal sealed class TruthScore
{
    /// <summary>Different ones in each run, with those of events.</summary>
    public int Sentences { get; set; }

    /// <summary>Countdowns that reached their end with nothing changed, counted once for each moment that showed them.</summary>
    public int Predictions { get; set; }

    /// <summary>Those of more than ten seconds.</summary>
    public int Outages { get; set; }

    public List<string> Wrong { get; init; } = [];
}

/// <summary>Holds the page's sentences against what was done to the cluster, and against what came of it.</summary>
internal sealed class TruthCheck
{
    private readonly HashSet<string> _read = [];
    private readonly HashSet<string> _wrong = [];
    private readonly NamedFaults _faults;
    private readonly Predictions _predictions;
    private readonly OutageCauses _outages;

    public TruthCheck(LeaseStore leases)
    {
        _faults = new NamedFaults(leases);
        _predictions = new Predictions(Score);
        _outages = new OutageCauses(Score);
    }

    public TruthScore Score { get; } = new();

    public void Look(ClusterMoment moment)
    {
        _faults.Look(moment);
        foreach (var text in moment.Akka.Explanation.Select(sentence => sentence.Text).Concat(moment.News.Select(told => told.Text)))
        {
            _read.Add(text);
            Score.Sentences = _read.Count;
            if (_faults.Objection(text, moment) is { } objection && _wrong.Add(text))
            {
                Score.Wrong.Add($"{moment.Name}: {objection}: {text}");
            }
        }

        _predictions.Look(moment);
        _outages.Look(moment);
    }
}
