using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.KeyValue;

/// <summary>A draft gives the same result as one immutable step after another, and leaves what it started from alone.</summary>
public sealed class DraftTests
{
    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 30)]
    public void A_draft_of_the_store_agrees_with_single_commands(long seed, int keys)
    {
        var random = RandomStream.Named(seed, "commands");
        var expected = KvState.Empty;
        for (var batch = 0; batch < 100; batch++)
        {
            var draft = new KvDraft(expected);
            for (var left = random.Next(40); left > 0; left--)
            {
                var (key, value) = ($"k{random.Next(keys)}", $"{random.Next(2)}");
                KvCommand command = random.Next(23) switch
                {
                    < 5 => new KvCommand.Put(key, value),
                    < 9 => new KvCommand.Append(key, value),
                    < 13 => new KvCommand.Delete(key),
                    < 18 => new KvCommand.CompareAndSet(key, random.Chance(0.5) ? null : "0", value),
                    < 20 => new KvCommand.Get(key),
                    20 => new KvCommand.Put("", value),
                    21 => new KvCommand.Scan(key, 5),
                    _ => new KvCommand.Transact([], [new KvStep.Put(key, value, Previous: true)], []),
                };
                (expected, var reply) = KvStore.Instance.Apply(expected, command);
                Assert.Equal(reply, draft.Apply(command));
            }

            Assert.Equal(expected, draft.ToState());
        }
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 60)]
    public void A_draft_of_the_sessions_never_changes_an_earlier_table(long seed, int maxSessions)
    {
        var random = RandomStream.Named(seed, "requests");
        var versions = new List<(SessionTable<string> Expected, SessionTable<string> Drafted)>();
        var expected = SessionTable<string>.Empty;
        var draft = new SessionDraft<string>(expected);
        for (var index = 1; index < 2_000; index++)
        {
            if (index == 1 || random.Chance(0.1))
            {
                expected = expected.Open(index, maxSessions);
                draft.Open(index, maxSessions);
                continue;
            }

            var session = random.Pick([.. expected.Sessions.Keys]);
            expected = expected.Keep(session, index, index - 5, "done", index);
            draft.Keep(session, index, index - 5, "done", index);
            if (random.Chance(0.1))
            {
                versions.Add((expected, draft.ToTable()));
            }
        }

        Assert.All(versions, version => Assert.Equal(version.Expected, version.Drafted));
    }
}
