using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>What the tail of a world holds, behind its fixed slots.</summary>
public enum TailKind
{
    /// <summary>There is none.</summary>
    None,

    /// <summary>Tokens sorted by number, each as often as it occurs.</summary>
    Multiset,

    /// <summary>Tokens sorted by number, each once.</summary>
    Set,

    /// <summary>Tokens in lines, the lines sorted by number: see <see cref="StateSpace.LineOf"/>.</summary>
    Lines,
}

/// <summary>
/// A transition system whose worlds are arrays of integers: fixed slots, then a tail of tokens. All that is known of
/// values behind the numbers is learned once and remembered, so that most steps are a few reads of arrays. Learning
/// changes what is shared and gives out numbers: it happens on one thread at a time, in an order that does not depend
/// on the number of threads. Everything else may be done by several threads at once.
/// </summary>
public abstract class StateSpace
{
    public abstract string Name { get; }

    /// <summary>How many slots each world has.</summary>
    public abstract int Slots { get; }

    public virtual TailKind Tail => TailKind.None;

    public abstract Seq<Property> Properties { get; }

    /// <summary>Worlds outside are not explored further, nor counted; null for no bound.</summary>
    public abstract Func<IWorld, bool>? Constraint { get; }

    /// <summary>The worlds in which it may end; null if the scenario does not say.</summary>
    public abstract Func<IWorld, bool>? ValidEnd { get; }

    public abstract Seq<Fairness> Fairness { get; }

    /// <summary>How often code of a role or a model was run; all other steps came from memory.</summary>
    public abstract int Calls { get; }

    /// <summary>What is remembered of steps and values takes, by a rough estimate.</summary>
    public abstract long MemoryBytes { get; }

    /// <summary>How many renamings of interchangeable nodes there are, the identity (number 0) included.</summary>
    public int Renamings => Permutations.Count(Interchangeable);

    /// <summary>How many nodes are the same to all.</summary>
    public virtual int Interchangeable => 0;

    /// <summary>A world of this space that replaces its own starts, with the label of one of those; null for none.</summary>
    public (int Label, int[] World)? OnlyStart { get; set; }

    /// <summary>The starts, learning what there is to learn.</summary>
    public void Starts(Successors into)
    {
        if (OnlyStart is not var (label, world))
        {
            OwnStarts(into);
            return;
        }

        into.Begin(label, 0);
        for (var slot = 0; slot < Slots; slot++)
        {
            into.Write(slot, world[slot]);
        }

        foreach (var token in world.AsSpan(Slots))
        {
            into.Put(token);
        }

        into.End();
    }

    /// <summary>
    /// All steps out of a world, in an order that is fixed for this space: another one may have learned other things first.
    /// Steps with one label stand in one order in all spaces.
    /// </summary>
    /// <param name="world">The world.</param>
    /// <param name="into">Takes the steps; it was made ready for this world.</param>
    /// <param name="learn">Whether new values may be learned: then no other thread uses this space.</param>
    /// <returns>False if there was something to learn, and <paramref name="into"/> is worth nothing.</returns>
    public abstract bool Steps(ReadOnlySpan<int> world, Successors into, bool learn);

    /// <summary>Whether nothing can happen any more in a world, apart from faults.</summary>
    /// <param name="steps">All steps out of the world.</param>
    public virtual bool IsEnd(Successors steps) => steps.Count == 0;

    /// <summary>The same world with its nodes renamed.</summary>
    /// <param name="renaming">From 1 to <see cref="Renamings"/> - 1.</param>
    /// <param name="world">The world.</param>
    /// <param name="renamed">Takes the renamed world, of the same length.</param>
    /// <param name="learn">Whether new values may be learned.</param>
    /// <returns>False if there was something to learn.</returns>
    public virtual bool Rename(int renaming, ReadOnlySpan<int> world, Span<int> renamed, bool learn) =>
        throw new NotSupportedException($"{Name} has no interchangeable nodes.");

    /// <summary>Whether worlds are brought to a normal form: see <see cref="Core.Normalisation"/>.</summary>
    public virtual bool HasNormalForm => false;

    /// <summary>The normal form of a world.</summary>
    /// <param name="world">The world.</param>
    /// <param name="normal">Takes the normal form, of the same length.</param>
    /// <param name="learn">Whether new values may be learned.</param>
    /// <returns>False if there was something to learn.</returns>
    public virtual bool Normalise(ReadOnlySpan<int> world, Span<int> normal, bool learn) =>
        throw new NotSupportedException($"{Name} has no normal form.");

    /// <summary>Whether a world, one step from a normal form, has a number less than all there: they do not grow then.</summary>
    public virtual bool HasFallen(ReadOnlySpan<int> world) => false;

    /// <summary>
    /// Whether a shift of numbers makes another action of it: then fairness of the action speaks of one message, which is called
    /// something else after each shift. An action such as a process is the same before and after.
    /// </summary>
    /// <param name="label">Of a step.</param>
    /// <param name="demand">For which it counts as an action.</param>
    public virtual bool IsNumbered(int label, Fairness demand) => false;

    /// <summary>The line that a token stands in, where the tail holds lines.</summary>
    public virtual long LineOf(int token) => 0;

    /// <summary>A new view for one thread.</summary>
    public abstract WorldView CreateView();

    /// <summary>Which step a label number stands for.</summary>
    public abstract StepLabel LabelOf(int label);

    /// <summary>The starts as a story tells them.</summary>
    /// <param name="detail">As given to <see cref="Successors.Begin"/>.</param>
    /// <param name="start">The world.</param>
    public abstract Seq<StoryStep> TellStart(int detail, ReadOnlySpan<int> start);

    /// <summary>The messages in the network of a world; null where there is none.</summary>
    public virtual Seq<MessageUnderWay>? UnderWay(ReadOnlySpan<int> world) => null;

    /// <summary>A step as a story tells it.</summary>
    /// <param name="label">As given to <see cref="Successors.Begin"/>.</param>
    /// <param name="detail">As given to <see cref="Successors.Begin"/>.</param>
    /// <param name="before">The world before.</param>
    /// <param name="after">The world after; empty where the step failed.</param>
    public abstract StoryStep Tell(int label, int detail, ReadOnlySpan<int> before, ReadOnlySpan<int> after);

    /// <summary>Runs the code behind a sample of what is remembered again, and compares.</summary>
    /// <param name="sample">At most so many steps.</param>
    /// <returns>The first difference, in a sentence; null if there is none.</returns>
    public virtual string? Recheck(int sample) => null;

    /// <summary>The starts of the scenario or model.</summary>
    protected abstract void OwnStarts(Successors into);
}

/// <summary>A world as properties and constraints read it; it keeps a list of the slots that were read.</summary>
public abstract class WorldView : IWorld
{
    private int[] _world = [];
    private int[] _readIn = [];
    private int _shows;

    /// <summary>The slots read of the world that is shown, in order, each once.</summary>
    public List<int> SlotsRead { get; } = [];

    /// <inheritdoc />
    public virtual Seq<Address> Addresses => [];

    public void Show(ReadOnlySpan<int> world)
    {
        if (_world.Length < world.Length)
        {
            _world = new int[world.Length];
            _readIn = new int[world.Length];
        }

        world.CopyTo(_world);
        SlotsRead.Clear();
        _shows++;
    }

    /// <summary>Whether a predicate holds in a world; null where it throws.</summary>
    public bool? Judge(Func<IWorld, bool> holds, ReadOnlySpan<int> world)
    {
        Show(world);
        try
        {
            return holds(this);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return null;
        }
    }

    /// <inheritdoc />
    public virtual bool IsUp(Address address) => throw NoRoles();

    /// <inheritdoc />
    public virtual object StateAt(Address address) => throw NoRoles();

    /// <inheritdoc />
    public virtual object Observed(Observer observer) => throw NoRoles();

    protected int Read(int slot)
    {
        if (_readIn[slot] != _shows)
        {
            _readIn[slot] = _shows;
            SlotsRead.Add(slot);
        }

        return _world[slot];
    }

    private static NotSupportedException NoRoles() => new("This model has variables, not roles: read those.");
}
