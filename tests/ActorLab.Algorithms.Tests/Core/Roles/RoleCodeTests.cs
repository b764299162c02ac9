using ActorLab.Core;
using ActorLab.Tests.Simulation;

namespace ActorLab.Tests.Core;

/// <summary>The place in the code that sentences about a role name.</summary>
public sealed class RoleCodeTests
{
    [Theory]
    [InlineData(0, "Core.RoleCodeTests.Clumsy.Receive threw InvalidOperationException: Sequence contains no elements")]
    [InlineData(1, "Core.RoleCodeTests.Clumsy.Receive threw KeyNotFoundException: ")]
    [InlineData(2, "Core.RoleCodeTests.Clumsy.Numbers threw FormatException: ")]
    [InlineData(3, "Core.RoleCodeTests.Clumsy.Largest threw OverflowException: ")]
    [InlineData(4, "Core.RoleCodeTests.Clumsy.Receive failed an assertion: two and two are four")]
    [InlineData(5, "Core.RoleCodeTests.Clumsy.Receive threw ")]
    public void It_is_the_innermost_member_of_the_roles_own_code(int how, string sentence)
    {
        foreach (var role in new[] { RoleBinding.Of(new Clumsy()), Linked(new Clumsy()) })
        {
            var input = new Input.Deliver(Address.Outside, new Chat.Say(how));
            var context = new TurnContext(Address.Parse("n1/clumsy"), null!, null!);
            var state = role.Boot(role.EmptyDisk, context).State;
            var error = Assert.ThrowsAny<Exception>(() => role.Take(state, input, context));
            Assert.StartsWith(sentence, RoleCode.Tell(error, role, input), StringComparison.Ordinal);
        }
    }

    private static RoleBinding Linked(Clumsy role) =>
        new Scenario { Name = "linked", Placements = [new Placement(Address.Parse("n1/clumsy"), RoleBinding.Of(role))] }.OverReliableLinks().Placements[0].Role;

    private sealed class Clumsy : IRole<ChatState, NoDisk, Chat>
    {
        public NoDisk EmptyDisk => NoDisk.Instance;

        private static long Largest => checked(long.MaxValue + Numbers(1).First());

        public ChatState Boot(NoDisk disk, Turn<Chat> turn) => new([], 0);

        public ChatState Receive(ChatState state, Address sender, Chat message, Turn<Chat> turn)
        {
            switch (((Chat.Say)message).Number)
            {
                case 0:
                    return state with { Said = Numbers(1).Select(number => new long[number - 1].First()).Sum() };
                case 1:
                    return state with { Said = Map.Of<int, long>()[7] };
                case 2:
                    return state with { Said = Numbers(2).Sum() };
                case 3:
                    return state with { Said = Largest };
                case 4:
                    return Local();
                default:
                    return null!;
            }

            ChatState Local()
            {
                Invariant.Require(state.Said > 0, "two and two are four");
                return state;
            }
        }

        private static IEnumerable<long> Numbers(int count)
        {
            yield return 1;
            yield return count > 1 ? long.Parse("two") : 2;
        }
    }
}
