using System.Buffers;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Tests.Core;

/// <summary>Who speaks to a role beside its peers: users, and roles of a protocol that it shares.</summary>
public sealed class HearingTests
{
    private static readonly TurnContext Context = new(Address.Parse("n1/client"), null!, null!);

    [Fact]
    public void A_users_command_comes_as_an_invocation_to_a_role_that_serves_it_and_as_it_is_to_others()
    {
        var request = new OperationRequest("client", 7, new KvCommand.Get("a"), TimeSpan.FromSeconds(3));
        Assert.Equal(new Invoke(7, request.Command, request.Limit), RoleBinding.Of(Client()).MessageFor(request));
        Assert.Same(request.Command, RoleBinding.Of(new Mime()).MessageFor(request));
    }

    [Fact]
    public void Users_reach_a_role_that_has_a_reliable_link_around_it()
    {
        var role = RoleBinding.Of(new ReliableLink<ClientState<KvCommand>, ClientDisk, StoreMessage>(Client()));
        var invoke = role.MessageFor(new OperationRequest("client", 1, new KvCommand.Put("a", "1"), TimeSpan.FromSeconds(1)));
        var bytes = new ArrayBufferWriter<byte>();
        role.WriteMessage(bytes, invoke);
        Assert.Equal(invoke, role.ReadMessage(bytes.WrittenSpan));

        var booted = role.Boot(role.EmptyDisk, Context).State;
        var reports = role.Receive(booted, Address.Outside, invoke, Context).Effects.OfType<Effect.Report>().Select(report => report.Event);
        Assert.Collection(
            reports,
            taken => Assert.IsType<HistoryEvent.Invoked>(taken),
            ended => Assert.Equal(Outcome.Failed, Assert.IsType<HistoryEvent.Completed>(ended).Outcome));
        Assert.Empty(role.Receive(booted, Address.Parse("n2/client"), invoke, Context).Effects); // nobody else may ask for a user
    }

    [Fact]
    public void Two_kinds_of_messages_with_one_tag_are_refused_when_the_role_is_bound()
    {
        var refused = Assert.Throws<InvalidOperationException>(() => RoleBinding.Of(new Clashing()));
        Assert.Contains("two kinds of messages with the tag 7", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>It has no room, so it ends every operation at once.</summary>
    private static StoreClient Client() =>
        new(new Client<KvCommand, KvReply, StoreMessage>(new StoreProtocol(node => new Address(node, "server")), ClientOptions.Default with { MostOpen = 0 }));
}

[MemoryPackable]
[MemoryPackUnion(7, typeof(Nod))]
public abstract partial record Gesture
{
    [MemoryPackable]
    public sealed partial record Nod : Gesture;
}

internal sealed record MimeState : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

/// <summary>Hears its peers alone.</summary>
internal class Mime : IRole<MimeState, NoDisk, Gesture>
{
    public NoDisk EmptyDisk => NoDisk.Instance;

    public MimeState Boot(NoDisk disk, Turn<Gesture> turn) => new();

    public MimeState Receive(MimeState state, Address sender, Gesture message, Turn<Gesture> turn) => state;
}

/// <summary>Its users begin as its peers do.</summary>
internal sealed class Clashing : Mime, IServes<MimeState, string, Gesture>
{
    public byte OperationTag => 7;

    public MimeState Serve(MimeState state, Invoke invoke, string command, Turn<Gesture> turn) => state;
}
