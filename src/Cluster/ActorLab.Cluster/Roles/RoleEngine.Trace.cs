namespace ActorLab.Cluster;

/// <content>What the trace shows of turns.</content>
internal sealed partial class RoleEngine
{
    private void RecordSend(SentMessage sent, long at, long cause, TurnRecord turn)
    {
        if (_setup.Time.IsHeld && sent.Send.To != _setup.Self)
        {
            _setup.Time.Turns.Add(_setup.Self, sent with { Effects = turn.Effects });
        }
        else if (_setup.Activity.IsWatched && sent.Send.To.Node != _setup.Self.Node && sent.Send.To.Node != Address.Outside.Node)
        {
            _setup.Activity.Sent(sent with { Effects = turn.Effects, FromRole = _setup.Self.Role });
        }

        var index = _setup.Trace.Record(
            at, TraceKind.Send, _setup.Self, sent.Send.Message, sent.Send.To, sent.Number, cause, sent.Bytes, turn.Clock);
        if (sent.LostTo is { } reason)
        {
            _setup.Trace.Record(at, TraceKind.Drop, _setup.Self, reason, sent.Send.To, sent.Number, index);
        }
        else if (sent.Passage.IsRepeated)
        {
            _setup.Trace.Record(at, TraceKind.Duplicate, _setup.Self, "gets a second copy", sent.Send.To, sent.Number, index);
        }
    }

    /// <summary>Called before the turn's messages leave, so that a cause is in the log before any of its effects.</summary>
    private void LogNotes(TurnRecord turn)
    {
        for (var i = 0; i < turn.Effects.Count; i++)
        {
            if (turn.Effects[i] is Effect.Note note)
            {
                _setup.Log(note.Text, turn.Clock);
            }
        }
    }

    private void ShowTurn(TurnRecord turn, object? before)
    {
        if (!_setup.Time.IsHeld && !_setup.Activity.IsWatched)
        {
            return;
        }

        var happening = new Happening(_setup.Self, turn.Input, before, turn.State, turn.Effects);
        if (_setup.Time.IsHeld)
        {
            _setup.Time.Turns.Add(happening);
            _setup.Hosted.Gathering.See(happening);
        }

        if (_setup.Activity.IsWatched && _setup.HighlightOf(happening) is { } highlight)
        {
            _setup.Activity.Achieved(highlight);
        }
    }

    private long RecordInput(TurnRecord turn) => turn.Input switch
    {
        Input.Boot => _setup.Trace.Record(turn.At, TraceKind.Boot, _setup.Self, $"incarnation {_incarnation}", clock: turn.Clock),
        Input.Expire expire => _setup.Trace.Record(turn.At, TraceKind.Expire, _setup.Self, expire.Timer.Name, clock: turn.Clock),
        Input.Deliver deliver => _setup.Trace.Record(
            turn.At,
            deliver.Sender == Address.Outside ? TraceKind.Operation : TraceKind.Deliver,
            _setup.Self, deliver.Message, deliver.Sender, turn.Number, -1, turn.Bytes, turn.Clock),
        _ => -1,
    };

    /// <summary>The first note of a turn carries its mark: turns to remember say why, and most turns say nothing.</summary>
    private object Marked(string note, TurnRecord turn, object? before) =>
        _setup.HighlightOf(new Happening(_setup.Self, turn.Input, before, turn.State, turn.Effects)) is { } highlight
            ? new MarkedNote(note, highlight)
            : note;

    private static string TextOf((int Chosen, int Options) dice) => $"chose {dice.Chosen} of {dice.Options}";
}
