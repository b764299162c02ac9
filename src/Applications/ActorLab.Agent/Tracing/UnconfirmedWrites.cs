namespace ActorLab.Agent;

/// <summary>The writes that a process's journal has not answered yet. If the process ends, this says which of them were stored.</summary>
internal sealed class UnconfirmedWrites(JournalFaults journal)
{
    /// <summary>Each with the store's task, which is null until the journal has begun to store it.</summary>
    private readonly List<(Hop Write, Task? Storing)> _open = [];

    public void Notice(MessageStep step)
    {
        if (step.Hop is not { } hop || !hop.Is(HopTraits.Write))
        {
            return;
        }

        if (step.What == HopEvent.Sent)
        {
            _open.Add((hop, null));
        }
        else
        {
            _open.RemoveAll(open => open.Write.Id == hop.Id);
        }
    }

    /// <summary>The journal has handed a write of these persistence ids to its store.</summary>
    public void Stores(string[] ids, Task storing)
    {
        for (var place = 0; place < _open.Count; place++)
        {
            if (_open[place] is (var write, null) && ids.Contains(write.PersistenceId))
            {
                _open[place] = (write, storing);
            }
        }
    }

    public void Lose(MessageRecorder recorder)
    {
        foreach (var (write, storing) in _open.ToList())
        {
            recorder.Write(HopEvent.Lost, write.To, write, storing switch
            {
                { IsCompletedSuccessfully: true } => JournalAnswer.Unheard,
                null when journal.WasCalled => "it was never stored",
                _ => "the journal never confirmed it",
            });
        }
    }
}
