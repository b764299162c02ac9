using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Linearizability;

public sealed class ThreadTests
{
    private const int Keys = 6;

    [Theory]
    [InlineData(-1, -1)]
    [InlineData(0, -1)]
    [InlineData(4, -1)]
    [InlineData(1, 2)]
    public void The_result_is_the_same_with_a_helper(int staleKey, int invalidKey)
    {
        var history = HistoryOf(staleKey, invalidKey);
        var alone = LinearizabilityChecker.Check(history, ValueModel.KeyValue);
        Assert.Equal(staleKey < 0 ? null : $"{staleKey}", alone.Culprit?.Object);
        Assert.Equal(alone, WithHelper(history) with { Elapsed = alone.Elapsed });
    }

    [Fact]
    public void An_invalid_operation_that_a_helper_meets_first_is_refused() =>
        Assert.Throws<ArgumentException>(() => WithHelper(HistoryOf(staleKey: 4, invalidKey: 2)));

    private static LinearizabilityResult WithHelper(History history)
    {
        var model = new SlowStart();
        var result = LinearizabilityChecker.Check(history, model, new LinearizabilityOptions { Threads = 2 });
        Assert.Single(model.Searched, key => key == "5"); // by the helper, and not again by the caller
        return result;
    }

    /// <summary>A write and then a read on each key.</summary>
    private static History HistoryOf(int staleKey, int invalidKey) => new(Enumerable.Range(0, Keys).SelectMany(key => new HistoryOperation[]
    {
        new(default, 1, new ObjectCommand.Write("new") { Key = $"{key}" }, 0, 1, Outcome.Ok, key == invalidKey ? new ObjectReply.Empty() : ObjectReply.Ok),
        new(default, 2, new ObjectCommand.Read { Key = $"{key}" }, 2, 3, Outcome.Ok, new ObjectReply.Value(key == staleKey ? "" : "new")),
    }).ToSeq());

    /// <summary>Holds the caller at key 0 until the helper has come down to key 2.</summary>
    private sealed class SlowStart : HistoryModel
    {
        private readonly TaskCompletionSource _helped = new();

        public ConcurrentBag<string?> Searched { get; } = [];

        public override string Name => "slow";

        public override string Summary => "";

        public override string? ObjectOf(HistoryOperation operation) => ValueModel.KeyValue.ObjectOf(operation);

        public override string Describe(HistoryOperation operation) => ValueModel.KeyValue.Describe(operation);

        public override Specification Specify(ReadOnlySpan<HistoryOperation> operations, Span<int> kinds)
        {
            Searched.Add(ObjectOf(operations[0]));
            if (ObjectOf(operations[0]) == "2")
            {
                _helped.TrySetResult();
            }

            Assert.True(ObjectOf(operations[0]) != "0" || _helped.Task.Wait(TimeSpan.FromMinutes(2)));
            return ValueModel.KeyValue.Specify(operations, kinds);
        }
    }
}
