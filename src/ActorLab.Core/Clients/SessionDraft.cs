namespace ActorLab.Core;

/// <summary>Makes many changes to a session table within one turn, without copying it for each. The original never changes.</summary>
public ref struct SessionDraft<TReply>(SessionTable<TReply> original)
{
    private readonly SessionTable<TReply> _original = original;

    /// <summary>The table so far. Later changes to the draft may show in it, so store it only after the last one.</summary>
    public SessionTable<TReply> Table { get; private set; } = original;

    /// <inheritdoc cref="SessionTable{TReply}.Open"/>
    public void Open(long index, int most) => Table = Table.Open(index, most);

    /// <inheritdoc cref="SessionTable{TReply}.Keep(long, long, long, TReply, long)"/>
    public void Keep(long session, long number, long firstOutstanding, TReply reply, long index) =>
        Table = Table.Keep(session, number, firstOutstanding, reply, index, _original);
}
