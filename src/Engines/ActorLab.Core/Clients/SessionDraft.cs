namespace ActorLab.Core;

/// <summary>Makes many changes to a session table within one turn, without copying it for each. The original never changes.</summary>
public ref struct SessionDraft<TReply>(SessionTable<TReply> original)
{
    private SessionTable<TReply> _original = original;

    /// <summary>For lookups only: later changes to the draft may show in it. Store <see cref="ToTable"/> instead.</summary>
    public SessionTable<TReply> Table { get; private set; } = original;

    /// <summary>The table so far. Later changes to the draft leave it alone.</summary>
    public SessionTable<TReply> ToTable() => _original = Table;

    /// <inheritdoc cref="SessionTable{TReply}.Open"/>
    public void Open(long index, int most) => Table = Table.Open(index, most);

    /// <inheritdoc cref="SessionTable{TReply}.Keep(long, long, long, TReply, long)"/>
    public void Keep(long session, long number, long firstOutstanding, TReply reply, long index) =>
        Table = Table.Keep(session, number, firstOutstanding, reply, index, _original);
}
