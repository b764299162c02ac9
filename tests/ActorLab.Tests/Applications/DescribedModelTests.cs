using System.Collections.Immutable;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

/// <summary>The model is a list: a command appends its number, and the reply is the whole list.</summary>
public sealed class DescribedModelTests
{
    private readonly OwnModel _model = new(ImmutableList<long>.Empty, number => number, (state, command) =>
    {
        var longer = ((ImmutableList<long>)state!).Add((long)command!);
        return (longer, longer);
    });

    [Theory]
    [InlineData("[1]", "[1,2]", true)]
    [InlineData(null, "[1,2]", true)]
    [InlineData(null, "[2]", true)]
    [InlineData("[1]", "[2]", false)]
    [InlineData("[2,1]", "[2]", false)]
    public void Replies_must_fit_one_order_in_real_time(string? first, string second, bool holds) =>
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, Judge(_model.Take, first, second).Verdict);

    [Fact]
    public void A_model_that_throws_decides_nothing() =>
        Assert.Equal(VerdictKind.Undecided, Judge(_ => throw new CommandFailed("It threw."), "[1]", "[1,2]").Verdict);

    [Fact]
    public void Equal_states_get_one_number() =>
        Assert.Equal([1, 2, 1], new long[] { 7, 8, 7 }.Select(command => _model.Take(new("", 0, command)).State));

    [Fact]
    public void Replies_of_different_classes_differ() => Assert.NotEqual(OwnModel.JsonOf(new Granted()), OwnModel.JsonOf(new Denied()));

    private static RunFinding Judge(Func<ModelQuery, ModelAnswer> ask, params string?[] replies)
    {
        var operations = replies.Select((reply, i) => new HistoryOperation(
            Address.Parse("n1/client"), i + 1, new PlainCall("call", "key", i + 1L), 10 * i, (10 * i) + 5,
            reply is null ? Outcome.Unknown : Outcome.Ok, reply));
        return new DescribedModel("list", ask).Judge("list", new History([.. operations]), CancellationToken.None);
    }

    private sealed record Granted;

    private sealed record Denied;
}
