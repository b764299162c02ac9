using System.Buffers;
using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Liars;

public sealed class TurncoatTests
{
    private static readonly Seq<string> Known = ["silent", "loyal"];

    [Fact]
    public void Only_a_user_turns_a_role_and_can_turn_it_back()
    {
        var context = new TurnContext(Address.Parse("n1/replica"), RandomStream.Named(0, ""), () => default);
        var role = PbftScenario.Family.With(("traitors", 0)).RoleAt(context.Self);
        var loyal = role.Boot(role.EmptyDisk, context).State;
        Assert.Same(loyal, Tell(loyal, Address.Parse("n2/replica"), "n1:silent"));
        Assert.Same(loyal, Tell(loyal, Address.Outside, "n2:silent"));

        var tick = role.Expire(Tell(loyal, Address.Outside, "n1:silent"), ActorLab.Core.Timer.Fixed("status", TimeSpan.Zero), context);
        Assert.Empty(tick.Effects.OfType<Effect.Send>());
        Assert.Equal(
            ["n2/replica ×1", "n3/replica ×1", "n4/replica ×1"], PbftAlgorithm.Value.OnCluster[0].Live.Rows!(tick.State).Last.Cells.Select(cell => cell.Text));
        Assert.Equal(loyal, Tell(tick.State, Address.Outside, "n1:loyal"));

        object Tell(object state, Address sender, string order)
        {
            var bytes = new ArrayBufferWriter<byte>();
            role.WriteMessage(bytes, new Invoke(1, Betray.Parse(order, Known)));
            return role.Receive(state, sender, role.ReadMessage(bytes.WrittenSpan), context).State;
        }
    }

    [Theory]
    [InlineData("n1", "not a node and a strategy")]
    [InlineData("n1:evil", "choose from silent, loyal")]
    [InlineData("n1:silent,n1:loyal", "named twice")]
    public void A_bad_order_gets_a_sentence(string text, string sentence) =>
        Assert.Contains(sentence, Assert.Throws<FormatException>(() => Betray.Parse(text, Known)).Message, StringComparison.Ordinal);
}
