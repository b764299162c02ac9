namespace ActorLab.BrowserCluster;

/// <summary>Bounds the memory of a run's record, over all its branches. The oldest steps are forgotten first.</summary>
internal sealed class KeptMessages
{
    private const int MaxWeight = 200_000, MaxPrinted = 100_000;

    /// <summary>So many actors of a moment take about as much memory as one step.</summary>
    private const int ActorsPerStep = 4;

    private readonly Queue<(MessageStretch Stretch, int Weight)> _withSteps = new();
    private readonly Queue<MessageStretch> _withPrinted = new();
    private int _weight;
    private int _printed;

    public void Add(MessageStretch stretch)
    {
        var weight = stretch.Steps.Length + (stretch.Steps.Length == 0 ? 0 : stretch.After!.Actors.Count / ActorsPerStep);
        _withSteps.Enqueue((stretch, weight));
        _withPrinted.Enqueue(stretch);
        _weight += weight;
        _printed += stretch.Printed.Length;
        while (_weight > MaxWeight && _withSteps.Count > 2)
        {
            var oldest = _withSteps.Dequeue();
            _weight -= oldest.Weight;
            oldest.Stretch.ForgetSteps();
        }

        while (_printed > MaxPrinted)
        {
            var oldest = _withPrinted.Dequeue();
            _printed -= oldest.Printed.Length;
            oldest.ForgetPrinted();
        }
    }
}
