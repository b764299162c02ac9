using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserCluster;

/// <summary>Finds a program's <c>Ask</c>s in the record of its messages. In a tab the lab cannot supply the promises.</summary>
internal sealed class RecordedAsks(ProgramRequests judge)
{
    private readonly AskWatch _watch = new();

    /// <summary>By the id of the question's hop.</summary>
    private readonly Dictionary<int, RecordedAsk> _open = [];

    public void Read(MessageStep[] steps, long now)
    {
        foreach (var step in steps)
        {
            Read(step);
        }

        foreach (var report in _watch.Report(now))
        {
            judge.Hear("n1", report); // A running lab's verdict is about all nodes together.
        }
    }

    private void Read(MessageStep step)
    {
        switch (step)
        {
            case { What: HopEvent.Sent, Hop: { } hop } when hop.Is(HopTraits.Question) && hop.Is(HopTraits.Own):
                _open[hop.Id] = new RecordedAsk(hop.From.Node, hop.Message.Type.Length > 0 ? hop.Message.Type : "Object");
                _watch.Add(_open[hop.Id], hop.At);
                break;
            case { What: HopEvent.Answered, Hop.Answers: var question } when _open.Remove(question, out var answered):
                answered.IsAnswered = true;
                answered.HasEnded = true;
                break;
            case { What: HopEvent.GaveUp, Hop.Id: var question } when _open.Remove(question, out var lost):
                lost.HasEnded = true;
                break;
            case { What: HopEvent.NodeEnded }:
                foreach (var (question, orphan) in _open.Where(ask => ask.Value.Node == step.Actor.Node).ToList())
                {
                    orphan.Question = null; // Nobody waits for it any more, so it does not count.
                    orphan.HasEnded = true;
                    _open.Remove(question);
                }

                break;
            default:
                break;
        }
    }

    private sealed class RecordedAsk(string node, string question) : IWatchedAsk
    {
        public string Node => node;

        public bool HasEnded { get; set; }

        public bool IsAnswered { get; set; }

        public string? Question { get; set; } = question;
    }
}
