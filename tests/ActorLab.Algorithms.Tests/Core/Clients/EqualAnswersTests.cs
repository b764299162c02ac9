using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Clients;

/// <summary>A client takes the first answer, or waits for as many equal ones as its protocol wants.</summary>
public sealed class EqualAnswersTests
{
    private static readonly Address Self = Address.Parse("n1/client");
    private static readonly Seq<Address> Replicas = [.. NodeId.Range(4).Select(node => new Address(node, "replica"))];
    private static readonly StoreMessage Done = new StoreMessage.Reply(5, 1, new KvReply.Done());

    [Fact]
    public void It_asks_all_and_takes_what_two_of_them_say()
    {
        var client = new Talk(equal: 2);
        client.Ask(new KvCommand.Put("a", "1"));
        Assert.Equal(Replicas, client.ToldTo<StoreMessage.OpenSession>());
        client.Hear(1, new StoreMessage.SessionOpened(1, 666)).Hear(2, new StoreMessage.SessionOpened(1, 5));
        Assert.Empty(client.ToldTo<StoreMessage.Request>());
        client.Hear(3, new StoreMessage.SessionOpened(1, 5));
        Assert.Equal(Replicas, client.ToldTo<StoreMessage.Request>());

        client.Hear(1, new StoreMessage.Reply(5, 1, new KvReply.Missing()));
        client.Hear(2, Done).Hear(2, Done); // the same one twice is one
        client.Hear(9, Done); // and a stranger nobody
        Assert.Empty(client.Ended);
        client.Hear(4, Done).Hear(3, Done);
        Assert.Equal(new HistoryEvent.Completed(1, Outcome.Ok, new KvReply.Done(), ""), Assert.Single(client.Ended));
    }

    [Fact]
    public void One_that_takes_the_first_answer_takes_a_lie()
    {
        var client = new Talk(equal: 1).Hear(1, new StoreMessage.LeaderIs(1, new NodeId("n1")));
        client.Ask(new KvCommand.Put("a", "1"));
        client.Hear(1, new StoreMessage.SessionOpened(1, 5)).Hear(1, new StoreMessage.Reply(5, 1, new KvReply.Missing())).Hear(2, Done);
        Assert.Equal(new KvReply.Missing(), Assert.Single(client.Ended).Reply);
    }

    [Fact]
    public void Nobody_alone_can_end_its_session_or_tell_it_whom_to_ask()
    {
        var client = new Talk(equal: 2);
        client.Ask(new KvCommand.Put("a", "1"));
        client.Hear(2, new StoreMessage.SessionOpened(1, 5)).Hear(3, new StoreMessage.SessionOpened(1, 5));
        client.Hear(1, new StoreMessage.SessionExpired(5)).Hear(1, new StoreMessage.LeaderIs(long.MaxValue, null));
        client.Hear(1, new StoreMessage.NotLeader(Access.Write, 0, long.MaxValue, null));
        Assert.Empty(client.Ended);
        Assert.Equal(Replicas, client.ToldTo<StoreMessage.Request>());
        client.Tick(10);
        Assert.Equal([.. Replicas, .. Replicas], client.ToldTo<StoreMessage.Request>()); // it asks again, and all of them
        client.Tick(40);
        var ended = Assert.Single(client.Ended);
        Assert.Equal(Outcome.Unknown, ended.Outcome);
        Assert.StartsWith("Fewer than 2 servers gave n1 the same answer in time.", ended.Reason, StringComparison.Ordinal);
        Assert.True(client.State.Answers.IsEmpty || client.State.Answers.Keys.All(question => question.About == Question.Expiry));
    }

    /// <summary>One of four replicas lies, and messages are repeated: f + 1 equal answers are right, one may not be.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void With_one_liar_among_four_every_answer_is_right_when_two_are_equal(int equal, bool right)
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var result = Simulator.Run(Lying(equal), new SimulationOptions
            {
                Seed = seed,
                VirtualTime = TimeSpan.FromSeconds(5),
                Faults = FaultOptions.None with { Duplication = 0.05 },
                Clients = new ClientLoad(
                    [Self], (_, _, number) => new Invoke(number, new KvCommand.Append("k", "x"), TimeSpan.FromMinutes(1))),
            });
            var answered = result.History.Operations.Where(operation => operation.Outcome == Outcome.Ok).ToList();
            Assert.True(answered.Count > 20, $"seed {seed}: only {answered.Count} operations were answered");
            Assert.True(
                right == answered.All(operation => operation.Reply!.Equals(new KvReply.Appended((int)operation.Number))),
                $"seed {seed}: {string.Join(", ", answered.Select(operation => operation.Reply))}");
        }
    }

    private static StoreProtocol Protocol(int equal) => new(node => new Address(node, "replica")) { EqualAnswers = equal, Servers = Replicas };

    private static Scenario Lying(int equal) => new()
    {
        Name = "lying",
        Placements =
        [
            .. Replicas.Select(at => new Placement(at, RoleBinding.Of(new Replica(lies: at == Replicas[0])))),
            new Placement(Self, StoreClient.Of(Protocol(equal), ClientOptions.Default)),
        ],
    };

    /// <summary>The client alone; the test speaks as replicas and user.</summary>
    private sealed class Talk
    {
        private readonly RoleBinding _role;
        private readonly List<Effect> _asked = [];
        private object _state;

        public Talk(int equal)
        {
            _role = StoreClient.Of(Protocol(equal), ClientOptions.Default);
            _state = Keep(_role.Boot(_role.EmptyDisk, Context));
        }

        public WaryState State => (WaryState)_state;

        public List<HistoryEvent.Completed> Ended =>
            [.. _asked.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>()];

        private static TurnContext Context { get; } = new(Self, null!, null!);

        public void Ask(KvCommand command) =>
            _state = Keep(_role.Receive(_state, Address.Outside, new Invoke(1, command, TimeSpan.FromSeconds(5)), Context));

        public Talk Hear(int node, StoreMessage message)
        {
            _state = Keep(_role.Receive(_state, new Address(new NodeId($"n{node}"), "replica"), message, Context));
            return this;
        }

        public void Tick(int times)
        {
            for (var i = 0; i < times; i++)
            {
                _state = Keep(_role.Expire(_state, ActorLab.Core.Timer.Fixed("tick", TimeSpan.Zero), Context));
            }
        }

        public IEnumerable<Address> ToldTo<T>() =>
            _asked.OfType<Effect.Send>().Where(send => send.Message is T).Select(send => send.To);

        private object Keep(Step step)
        {
            _asked.AddRange(step.Effects);
            return step.State;
        }
    }
}

internal sealed record ReplicaState(ReplicatedStore Store) : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

/// <summary>Applies what one client asks for as it comes: where links keep the order, one client needs no more agreement.</summary>
internal sealed class Replica(bool lies) : IRole<ReplicaState, NoDisk, StoreMessage>
{
    public NoDisk EmptyDisk => NoDisk.Instance;

    public ReplicaState Boot(NoDisk disk, Turn<StoreMessage> turn) => new(ReplicatedStore.Empty);

    public ReplicaState Receive(ReplicaState state, Address sender, StoreMessage message, Turn<StoreMessage> turn)
    {
        switch (message)
        {
            case StoreMessage.FindLeader:
                turn.Tell(sender, new StoreMessage.LeaderIs(1, turn.Self.Node));
                return state;

            case StoreMessage.OpenSession open:
                turn.Tell(sender, new StoreMessage.SessionOpened(open.Nonce, 1));
                return state.Store.Sessions.Sessions.IsEmpty ? Apply(new LogCommand.OpenSession(sender, open.Nonce), 1).State : state;

            case StoreMessage.Request request:
                var (after, answer) = Apply(request.From(sender), request.Number + 1);
                if ((lies ? new StoreMessage.Reply(1, request.Number, new KvReply.Appended(666)) : answer) is { } said)
                {
                    turn.Tell(sender, said);
                }

                return after;

            default: // what only clients hear
                return state;
        }

        (ReplicaState State, StoreMessage? Answer) Apply(LogCommand command, long index)
        {
            var (store, answer) = state.Store.Apply(command, index, 9, ReplicatedStore.Find);
            return (new ReplicaState(store), answer);
        }
    }
}
