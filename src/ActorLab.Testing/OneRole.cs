using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>Runs a single role in a unit test. The test plays every other participant, and inspects the role's state and effects.</summary>
public sealed class OneRole<TState, TDisk, TMessage>
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    private readonly Address _self;
    private readonly RoleBinding _role;
    private readonly IChoices _choices;

    /// <summary>Boots the role from its empty disk.</summary>
    /// <param name="at">The role's address, such as <c>n1/server</c>.</param>
    /// <param name="role">The role.</param>
    /// <param name="choices">The source of its random choices; null for a role that makes none.</param>
    public OneRole(string at, IRole<TState, TDisk, TMessage> role, IChoices? choices = null)
    {
        _choices = choices ?? new NoDice();
        _self = Address.Parse(at);
        _role = RoleBinding.Of(role);
        Take(context => _role.Boot(_role.EmptyDisk, context));
    }

    public TState State { get; private set; } = null!;

    /// <summary>The effects that the role has requested since it was created, or since the last <see cref="Forget"/>.</summary>
    public List<Effect> Effects { get; } = [];

    /// <summary>Delivers a message from the given address, such as <c>n2/client</c>.</summary>
    public OneRole<TState, TDisk, TMessage> Hear(string from, TMessage message) =>
        Take(context => _role.Receive(State, Address.Parse(from), message, context));

    /// <summary>Delivers a message of a shared protocol, such as a client's request, from the given address.</summary>
    public OneRole<TState, TDisk, TMessage> Hear(string from, ISharedMessage message) =>
        Take(context => _role.Receive(State, Address.Parse(from), message, context));

    /// <summary>Submits a user's command, as an <see cref="Invoke"/> with the given operation number.</summary>
    public OneRole<TState, TDisk, TMessage> Ask(long operation, object command) =>
        Take(context => _role.Receive(State, Address.Outside, new Invoke(operation, command), context));

    /// <summary>Delivers one of the algorithm's messages as a user's operation, from <see cref="Address.Outside"/>.</summary>
    public OneRole<TState, TDisk, TMessage> Ask(TMessage message) =>
        Take(context => _role.Receive(State, Address.Outside, message, context));

    /// <summary>Fires the timer with this name, whether or not the role started it.</summary>
    public OneRole<TState, TDisk, TMessage> Expire(string timer) =>
        Take(context => _role.Expire(State, ActorLab.Core.Timer.Fixed(timer, TimeSpan.Zero), context));

    /// <summary>Crashes the role and boots it again from its disk, which is serialized and read back on the way.</summary>
    public OneRole<TState, TDisk, TMessage> Restart() =>
        Take(context => _role.Boot(_role.ReadDisk(_role.WriteDisk(State.Disk)), context));

    /// <summary>Clears <see cref="Effects"/>. The role's state is unchanged.</summary>
    public OneRole<TState, TDisk, TMessage> Forget()
    {
        Effects.Clear();
        return this;
    }

    /// <summary>The messages of type <typeparamref name="T"/> in <see cref="Effects"/> that were sent to this address, in order.</summary>
    public T[] Sent<T>(string to) => Effects.OfType<Effect.Send>()
        .Where(send => send.To == Address.Parse(to)).Select(send => send.Message).OfType<T>().ToArray();

    private OneRole<TState, TDisk, TMessage> Take(Func<TurnContext, Step> turn)
    {
        var before = State?.Disk;
        var step = turn(new TurnContext(
            _self, _choices, () => throw new InvalidOperationException("It reads no clock.")));
        State = (TState)step.State;
        Effects.AddRange(step.Effects);
        if (before is not null)
        {
            Assert.Equal(State.Disk, _role.ApplyDelta(before, _role.WriteDelta(before, State.Disk)));
        }

        return this;
    }

    private sealed class NoDice : IChoices
    {
        public int Next(int options) => throw new InvalidOperationException("It makes no random choices.");
    }
}
