using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserPrograms;

/// <summary>The last messages to the probes of a test kit. An expectation often fails because its message went to another probe.</summary>
internal sealed class ProbeMessages
{
    private const int MaxMessages = 3;

    private readonly MessageRecorder _recorder;
    private List<Hop> _earlier = [];

    public ProbeMessages(ClusterMessages messages)
    {
        _recorder = messages.Recorder;
        messages.WasCut += steps => _earlier = LastWith(steps);
    }

    public IEnumerable<string> Since(long began) =>
        from hop in LastWith(_recorder.Uncut)
        where hop.At >= began
        select $"{hop.From.Name} sent {HopWords.LabelOf(hop)} to the probe {hop.To.Name}";

    private List<Hop> LastWith(IEnumerable<MessageStep> steps)
    {
        var sent = steps.Where(step => step is { What: HopEvent.Sent, Hop.To.Type: "InternalTestActor" }).Select(step => step.Hop!);
        return [.. _earlier.Concat(sent).TakeLast(MaxMessages)];
    }
}
