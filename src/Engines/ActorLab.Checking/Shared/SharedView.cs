namespace ActorLab.Checking.Kernel;

/// <summary>A world of variables as properties read it.</summary>
internal sealed class SharedView : WorldView
{
    public SharedView(ValueTable[] values) => State = new Reader(this, values);

    public State State { get; }

    private sealed class Reader(SharedView view, ValueTable[] values) : State(values)
    {
        internal override int Read(int slot) => view.Read(slot);
    }
}
