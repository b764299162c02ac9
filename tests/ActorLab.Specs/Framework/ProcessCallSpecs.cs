using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Akka.Actor;
using Akka.Event;
using Akka.Util;
using Microsoft.Data.Sqlite;
using static ActorLab.Specs.Framework.StaticPrograms;

namespace ActorLab.Specs.Framework;

/// <summary>The nodes of a spec are in one process, which must not let a program pass that needs that.</summary>
[Trait("Tier", "CI")]
public sealed class ProcessCallSpecs(ITestOutputHelper output)
{
    private interface IStore
    {
        void Save(int count);
    }

    private interface IBus
    {
        int Publish<T>(T message);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(OwnerByHash), "OwnerByHash.Answer uses a hash code")]
    [InlineData(typeof(OwnerByTuple), "OwnerByTuple.Answer uses a hash code")]
    [InlineData(typeof(OwnerInLambda), "OwnerInLambda.Answer uses a hash code")]
    [InlineData(typeof(OwnerByPackage), "Partitions.Of uses a hash code")]
    [InlineData(typeof(FirstLeads), "FirstLeads.Answer depends on the order")]
    [InlineData(typeof(FirstKeyLeads), "FirstKeyLeads.Answer depends on the order")]
    [InlineData(typeof(KeptInAppContext), "KeptInAppContext.Answer uses AppContext")]
    [InlineData(typeof(KeptInEnvironment), "KeptInEnvironment.Answer uses Environment")]
    [InlineData(typeof(KeptInSqlite), "KeptInSqlite.Answer opens a database in memory")]
    [InlineData(typeof(KeptInSqliteByBuilder), "KeptInSqliteByBuilder.Answer opens a database in memory")]
    [InlineData(typeof(Signs), "Signs.Answer uses a static value that every process draws at random")]
    [InlineData(typeof(ChargesUnderInternedLock), "ChargesUnderInternedLock.Answer writes to a store under a lock")]
    [InlineData(typeof(ChargesUnderStaticLock), "ChargesUnderStaticLock.Answer writes to a store under a lock")]
    [InlineData(typeof(RegistersOnOneRole), "RegistersOnOneRole.Answer may set up Encoding on only some nodes")]
    [InlineData(typeof(SetsDefaultOnRequest), "SetsDefaultOnRequest.Answer may set up CultureInfo on only some nodes")]
    [InlineData(typeof(ListensToProcess), "ListensToProcess.Answer uses DiagnosticListener")]
    [InlineData(typeof(OwnerByProcessId), "OwnerByProcessId.Answer uses the id or the start time of its process")]
    [InlineData(typeof(SignsWithNewKey), "SignsWithNewKey.Answer uses a static value that every process draws at random")]
    [InlineData(typeof(LogsIn), "The nodes n1, n2 have shared the static field LogsIn.Client")]
    [InlineData(typeof(UsesGenericBus), "The nodes n1, n2 have shared the static field Topic.Messages")]
    [InlineData(typeof(DrawsFromSeed), "The nodes n1, n2 have shared the static field DrawsFromSeed.Codes")]
    [InlineData(typeof(VersionsByStopwatch), "The nodes n1, n2 have shared the static field VersionsByStopwatch.Clock")]
    public async Task What_only_one_process_has_in_common_leaves_the_spec_undecided(Type actor, string reason)
    {
        await using var spec = await LabSpec.Start(output, With(actor));

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, Ask));

        Assert.StartsWith($"The spec is undecided. {reason}", failure.Message, StringComparison.Ordinal);
    }

    public static TheoryData<string> UsesOfOrder => [.. HashOrderPrograms.NamesIn(typeof(HashOrderPrograms.Wrong))];

    [Theory(Timeout = LabSpec.Limit)]
    [MemberData(nameof(UsesOfOrder))]
    public async Task A_result_that_depends_on_the_order_of_a_hash_collection_leaves_the_spec_undecided(string method)
    {
        var others = HashOrderPrograms.NamesIn(typeof(HashOrderPrograms.Wrong)).Except([method]).Select(other => $"Wrong.{other}");
        await using var spec = await LabSpec.Start(output, With(typeof(HashOrderPrograms.Wrong)) with { HarmlessStatics = [.. others] });

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, Ask));

        Assert.StartsWith($"The spec is undecided. Wrong.{method} depends on the order", failure.Message, StringComparison.Ordinal);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(SavesToInterface))]
    [InlineData(typeof(SavesToDictionary))]
    [InlineData(typeof(SavesToObject))]
    [InlineData(typeof(SavesToDelegate))]
    public async Task A_PostStop_that_stores_leaves_the_spec_undecided_after_a_crash(Type actor)
    {
        await using var spec = await LabSpec.Start(output, With(actor));
        await spec.RunOn(spec.Names, Ask);

        await spec.Crash(n2);
        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn([n1], Ask));

        Assert.StartsWith($"The spec is undecided. n2 has crashed, but {actor.Name}.PostStop ", failure.Message, StringComparison.Ordinal);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(SameInEveryProcess), "")]
    [InlineData(typeof(SignsWithConfiguredKey), "")]
    [InlineData(typeof(RegistersAtStart), "")]
    [InlineData(typeof(HashOrderPrograms.Right), "")]
    [InlineData(typeof(OwnerByHash), "OwnerByHash.Answer")]
    [InlineData(typeof(SavesToInterface), "SavesToInterface.PostStop")]
    public async Task Code_that_needs_no_common_process_or_is_declared_harmless_passes(Type actor, string harmless)
    {
        await using var spec = await LabSpec.Start(output, With(actor) with { HarmlessStatics = [harmless] });
        await spec.RunOn(spec.Names, Ask);

        await spec.Crash(n2);

        await spec.RunOn([n1], Ask);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_failure_that_may_come_from_the_common_process_says_so()
    {
        await using var spec = await LabSpec.Start(output, With(typeof(OwnerByProcessId)));

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, async node =>
        {
            await Ask(node);
            await node.Barrier("asked");
            Assert.Fail("Two nodes have the same id.");
        }));

        Assert.Matches("This failure may not happen on real nodes. The spec is undecided. OwnerByProcessId.Answer", failure.Message);
    }

    private static SpecOptions With(Type actor) => new()
    {
        Nodes = 2,
        FormsCluster = false,
        Actors = system => Task.FromResult(system.ActorOf(Props.Create(actor), "program")),
    };

    private static Task Ask(SpecNode node) => node.System.ActorSelection("/user/program").Ask("ann", Patience.Usual);

    private sealed class OwnerByHash : Answering
    {
        protected override object Answer(string name) => name.GetHashCode() % 2;
    }

    private sealed class OwnerByTuple : Answering
    {
        protected override object Answer(string name) => (name, 1).GetHashCode() % 2;
    }

    private sealed class OwnerInLambda : Answering
    {
        protected override object Answer(string name) => Enumerable.Range(1, 2).MaxBy(node => HashCode.Combine(name, node));
    }

    private sealed class OwnerByPackage : Answering
    {
        protected override object Answer(string name) => CompanyLibrary.Partitions.Of(name);
    }

    private sealed class FirstLeads : Answering
    {
        protected override object Answer(string name)
        {
            var candidates = ImmutableHashSet.Create(name, "bob");
            return candidates.First();
        }
    }

    private sealed class FirstKeyLeads : Answering
    {
        private readonly ImmutableDictionary<string, int> _votes = ImmutableDictionary<string, int>.Empty.Add("bob", 1);

        protected override object Answer(string name) => _votes.Keys.First();
    }

    private sealed class KeptInAppContext : Answering
    {
        protected override object Answer(string name)
        {
            AppContext.SetData(nameof(KeptInAppContext), name);
            return name;
        }
    }

    private sealed class KeptInEnvironment : Answering
    {
        protected override object Answer(string name)
        {
            Environment.SetEnvironmentVariable(nameof(KeptInEnvironment), name);
            return name;
        }
    }

    private sealed class KeptInSqlite : Answering
    {
        protected override object Answer(string name)
        {
            using var database = new SqliteConnection("Data Source=guests;Mode=Memory;Cache=Shared");
            return database.DataSource;
        }
    }

    private sealed class KeptInSqliteByBuilder : Answering
    {
        protected override object Answer(string name) =>
            $"{new SqliteConnectionStringBuilder { DataSource = name, Mode = SqliteOpenMode.Memory, Cache = SqliteCacheMode.Shared }}";
    }

    private sealed class Signs : Answering
    {
        private static readonly byte[] Key = RandomNumberGenerator.GetBytes(32);

        protected override object Answer(string name) => HMACSHA256.HashData(Key, "order 1"u8);
    }

    private sealed class ChargesUnderInternedLock : Answering
    {
        protected override object Answer(string name)
        {
            lock (string.Intern(name))
            {
                Stream.Null.WriteByte(1);
                return name;
            }
        }
    }

    private sealed class ChargesUnderStaticLock : Answering
    {
        private static readonly Lock Gate = new();

        protected override object Answer(string name)
        {
            lock (Gate)
            {
                Stream.Null.WriteByte(1);
                return name;
            }
        }
    }

    private sealed class RegistersOnOneRole : Answering
    {
        protected override object Answer(string name)
        {
            if (Akka.Cluster.Cluster.Get(Context.System).SelfRoles.Contains("back-end"))
            {
                Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
            }

            return name;
        }
    }

    private sealed class SetsDefaultOnRequest : Answering
    {
        protected override object Answer(string name)
        {
            CultureInfo.DefaultThreadCurrentUICulture = null;
            return name;
        }
    }

    private sealed class ListensToProcess : Answering
    {
        protected override object Answer(string name)
        {
            DiagnosticListener.AllListeners.Subscribe(_ => { }).Dispose();
            return name;
        }
    }

    private sealed class OwnerByProcessId : Answering
    {
        protected override object Answer(string name) => Environment.ProcessId;
    }

    private sealed class RegistersAtStart : Answering
    {
        public RegistersAtStart() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

        protected override object Answer(string name) => name;
    }

    private sealed class SignsWithNewKey : Answering
    {
        private static readonly ECDsa Key = ECDsa.Create();

        protected override object Answer(string name) => Key.SignData("order 1"u8, HashAlgorithmName.SHA256);
    }

    private sealed class LogsIn : Answering
    {
        private static readonly HttpClient Client = new();

        protected override object Answer(string name)
        {
            Client.DefaultRequestHeaders.From = null;
            return name;
        }
    }

    private sealed class Bus : IBus
    {
        public int Publish<T>(T message)
        {
            Topic<T>.Messages.Enqueue(message);
            return Topic<T>.Messages.Count;
        }

        private static class Topic<T>
        {
            public static readonly ConcurrentQueue<T> Messages = [];
        }
    }

    private sealed class UsesGenericBus : Answering
    {
        private readonly IBus[] _buses = [new Bus()];

        protected override object Answer(string name) => _buses[0].Publish(name);
    }

    private sealed class DrawsFromSeed : Answering
    {
        private static readonly Random Codes = new(42);

        protected override object Answer(string name) => Codes.Next();
    }

    private sealed class VersionsByStopwatch : Answering
    {
        private static readonly Stopwatch Clock = Stopwatch.StartNew();

        protected override object Answer(string name) => Clock.ElapsedTicks;
    }

    private sealed class SignsWithConfiguredKey : Answering
    {
        private static readonly Lazy<byte[]> Key = new(() => [.. "configured"u8]);
        private static readonly Stopwatch Uptime = Stopwatch.StartNew();

        protected override object Answer(string name)
        {
            Context.GetLogger().Info("Up for {0}", Uptime.Elapsed);
            return HMACSHA256.HashData(Key.Value, Encoding.UTF8.GetBytes(name));
        }
    }

    private abstract class Counting : Answering
    {
        protected int Count { get; private set; }

        protected override object Answer(string name) => ++Count;
    }

    private sealed class Store : IStore
    {
        public int Saved { get; private set; }

        public void Save(int count) => Saved = count;
    }

    private sealed class SavesToInterface : Counting
    {
        private readonly IStore[] _stores = [new Store()];

        protected override void PostStop() => _stores[0].Save(Count);
    }

    private sealed class SavesToObject : Counting
    {
        private readonly Store _store = new();

        protected override void PostStop() => _store.Save(Count);
    }

    private sealed class SavesToDictionary : Counting
    {
        private readonly ConcurrentDictionary<string, int> _table = [];

        protected override void PostStop() => _table["count"] = Count;
    }

    private sealed class SavesToDelegate : Counting
    {
        private readonly Action<int> _save = _ => { };

        protected override void PostStop() => _save(Count);
    }

    private sealed record Guest(string Name)
    {
        public override int GetHashCode() => HashCode.Combine(Name);
    }

    private sealed class SameInEveryProcess : Answering
    {
        private readonly HashSet<Guest> _guests = [];
        private readonly ImmutableHashSet<string> _names = ["ann", "bob"];
        private readonly Cancelable _timer = new(Context.System.Scheduler);

        protected override object Answer(string name) =>
            $"{_guests.Add(new(name))} {MurmurHash.StringHash(name)} {name.Length.GetHashCode()} {Guid.Empty.GetHashCode()} "
            + $"{GetHashCode()} {_names.Order().First()} {_names.First(other => other == name)}";

        protected override void PostStop()
        {
            Context.GetLogger().Info($"{_guests.Count} guests at {DateTime.UtcNow.AddHours(1)}");
            Context.Parent.Tell("gone");
            _guests.Clear();
            _timer.Cancel();
            _timer.Dispose();
            base.PostStop();
        }
    }
}
