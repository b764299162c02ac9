using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Hosting;
using CompanyLibrary;
using Microsoft.Extensions.DependencyInjection;
using Nito.Collections;
using static ActorLab.Specs.Framework.StaticPrograms;

namespace ActorLab.Specs.Framework;

/// <summary>The nodes of a spec share their static fields, which must not let a program pass that keeps its state there.</summary>
[Trait("Tier", "CI")]
public sealed class StaticStateSpecs(ITestOutputHelper output)
{
    private static int _requests;

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(Balances), "Balances.ByName")]
    [InlineData(typeof(Tickets), "Tickets.Last")]
    [InlineData(typeof(NumberedAtStart), "NumberedAtStart._last")]
    [InlineData(typeof(AsyncTickets), "AsyncTickets.Last")]
    [InlineData(typeof(LazyLedger), "Ledger._instance")]
    [InlineData(typeof(Accounts), "Accounts.ByName")]
    [InlineData(typeof(Carts), "Carts.ByName")]
    [InlineData(typeof(Visits), "Visits.ByName")]
    [InlineData(typeof(Tokens), "Tokens.ByName")]
    [InlineData(typeof(FirstWins), "FirstWins._winner")]
    [InlineData(typeof(KnownActor), "KnownActor.Instance")]
    [InlineData(typeof(GenericStore), "Store.Items")]
    [InlineData(typeof(PassedInExpression), "PassedInExpression.All")]
    [InlineData(typeof(PassedAsArgument), "PassedAsArgument.All")]
    [InlineData(typeof(Locks), "Locks.Busy")]
    [InlineData(typeof(Broadcasts), "Broadcasts.Changed")]
    [InlineData(typeof(CachedBalances), "CachedBalances.ByName")]
    [InlineData(typeof(Quotas), "Quotas.Left")]
    [InlineData(typeof(Ranks), "Ranks.ByName")]
    [InlineData(typeof(Owners), "Owners.BySeat")]
    [InlineData(typeof(Duplicates), "Duplicates.Seen")]
    [InlineData(typeof(Guests), "Guests.Badges")]
    [InlineData(typeof(Gates), "Gates.ByName")]
    [InlineData(typeof(OneAtATime), "OneAtATime.Permit")]
    [InlineData(typeof(BusyFlag), "BusyFlag._isBusy")]
    [InlineData(typeof(SharedChannel), "SharedChannel.Orders")]
    [InlineData(typeof(AnnouncedOnce), "AnnouncedOnce._done")]
    [InlineData(typeof(Parcels), "Parcels.Waiting")]
    [InlineData(typeof(OrderIds), "OrderIds._last")]
    [InlineData(typeof(NamesAsIds), "NamesAsIds._last")]
    [InlineData(typeof(CountsInPackage), "Sequence._last")]
    [InlineData(typeof(StoresInPackage), "InMemory.Visits")]
    [InlineData(typeof(KeepsObjectOfPackage), "KeepsObjectOfPackage.Recent")]
    [InlineData(typeof(MakesByReflection), "CountingRule._last")]
    [InlineData(typeof(CallsByReflection), "CallsByReflection._last")]
    [InlineData(typeof(CallsDynamically), "CallsDynamically._last")]
    [InlineData(typeof(UsesTurnstile), "UsesTurnstile.Gate")]
    [InlineData(typeof(SetsByReflection), "SetsByReflection.Current")]
    public async Task State_in_a_static_field_leaves_the_spec_undecided(Type actor, string field)
    {
        await using var spec = await LabSpec.Start(output, With(actor));

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, AskAll));

        Assert.Contains($"The nodes n1, n2 have shared the static field {field}, ", failure.Message, StringComparison.Ordinal);
        Assert.Contains($"HarmlessStatics = [\"{field}\"]", failure.Message, StringComparison.Ordinal);
        Assert.StartsWith("The spec is undecided. ", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task Constants_metrics_caches_and_the_fields_of_a_test_class_pass()
    {
        await using var spec = await LabSpec.Start(
            output, With(typeof(OwnState), typeof(Constants), typeof(Metrics), typeof(Caches), typeof(PerSystem), typeof(Instrumented)));

        await spec.RunOn(spec.Names, AskAll);

        Assert.Equal(4, _requests);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(Memo))]
    [InlineData(typeof(FilledOnce))]
    [InlineData(typeof(Pool))]
    [InlineData(typeof(Labels))]
    [InlineData(typeof(UsesCachesOfPackages))]
    [InlineData(typeof(CachesMethods))]
    public async Task A_field_that_changes_no_result_passes(Type actor)
    {
        await using var spec = await LabSpec.Start(output, With(actor));

        await spec.RunOn(spec.Names, AskAll);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_field_that_is_declared_harmless_passes()
    {
        await using var spec = await LabSpec.Start(output, With(typeof(Tickets)) with { HarmlessStatics = ["Tickets.Last"] });

        await spec.RunOn(spec.Names, AskAll);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_field_that_does_not_change_passes()
    {
        await using var spec = await LabSpec.Start(output, With(typeof(Balances)));

        await spec.RunOn(spec.Names, _ => Task.CompletedTask);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_field_of_one_node_passes_until_it_outlives_a_crash()
    {
        await using var spec = await LabSpec.Start(output, With());
        await spec.RunOn([n1], StartAndAsk);
        await spec.Crash(n1);
        await spec.Restart(n1);

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn([n1], StartAndAsk));

        Assert.Contains("Several starts of n1 have shared the static field Balances.ByName, ", failure.Message, StringComparison.Ordinal);

        static async Task StartAndAsk(SpecNode node)
        {
            var actor = node.System.ActorOf(Props.Create<Balances>());
            await actor.Ask("ann", Patience.Usual);
            await actor.GracefulStop(Patience.Usual);
        }
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_service_with_static_state_fails_a_spec_without_a_script()
    {
        var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 2,
            ConfigureHost = (host, _) => host.Services.AddSingleton<IStock, Stock>(),
            ConfigureAkka = (akka, _) => akka.WithActors((system, _, resolver) => system.ActorOf(resolver.Props<Shop>(), "program-0")),
        });
        await AskAll(spec[n1]);

        var failure = await Assert.ThrowsAsync<SpecFailure>(async () => await spec.DisposeAsync());

        Assert.Contains("the static field Stock.Sold, ", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_function_that_the_start_up_code_has_captured_is_checked()
    {
        await using var spec = await LabSpec.Start(output, Hosted(services => services.AddSingleton<IStock>(new Stock())));

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, AskAll));

        Assert.Contains("the static field Stock.Sold, ", failure.Message, StringComparison.Ordinal);

        static SpecOptions Hosted(Action<IServiceCollection> add) => new()
        {
            Nodes = 2,
            ConfigureHost = (host, _) => add(host.Services),
            ConfigureAkka = (akka, _) => akka.WithActors((system, _, resolver) => system.ActorOf(resolver.Props<Shop>(), "program-0")),
        };
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_service_that_a_scan_has_registered_is_checked()
    {
        var found = Type.GetType($"{typeof(StaticStateSpecs)}+{nameof(ScannedStock)}")!;
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 2,
            ConfigureHost = (host, _) => host.Services.AddSingleton(typeof(IStock), found),
            ConfigureAkka = (akka, _) => akka.WithActors((system, _, resolver) => system.ActorOf(resolver.Props<Shop>(), "program-0")),
        });

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, AskAll));

        Assert.Contains("the static field ScannedStock.Sold, ", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_serializer_that_passes_objects_through_a_static_field_is_checked()
    {
        await using var spec = await LabSpec.Start(output, With(typeof(OwnState)) with
        {
            Config = $"""
                akka.actor.serializers.locker = "{typeof(LockerSerializer)}, ActorLab.Specs"
                akka.actor.serialization-bindings."System.Version" = locker
                """,
        });

        var failure = await Assert.ThrowsAsync<SpecFailure>(() =>
            spec.RunOn(spec.Names, node => Task.FromResult(node.System.Serialization.Serialize(new Version(1, 0)))));

        Assert.Contains("the static field LockerSerializer.Objects, ", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_list_to_which_each_node_adds_itself_at_its_start_leaves_the_spec_undecided()
    {
        await using var spec = await LabSpec.Start(output, With() with
        {
            Actors = system =>
            {
                CountsPeers.All.Enqueue(((ExtendedActorSystem)system).Provider.DefaultAddress);
                return Task.FromResult(system.ActorOf(Props.Create<CountsPeers>(), "program-0"));
            },
        });

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => spec.RunOn(spec.Names, AskAll));

        Assert.Contains("the static field CountsPeers.All, ", failure.Message, StringComparison.Ordinal);
    }

    private static SpecOptions With(params Type[] actors) => new()
    {
        Nodes = 2,
        FormsCluster = false,
        Actors = system =>
        {
            foreach (var (index, actor) in actors.Index())
            {
                system.ActorOf(Props.Create(actor), $"program-{index}");
            }

            return Task.CompletedTask;
        },
    };

    private static async Task AskAll(SpecNode node)
    {
        var children = ((ActorRefWithCell)((ExtendedActorSystem)node.System).Guardian).Children;
        foreach (var actor in children.Where(child => child.Path.Name.StartsWith("program-", StringComparison.Ordinal)))
        {
            await actor.Ask("ann", Patience.Usual);
            await actor.Ask($"{Guid.NewGuid()}", Patience.Usual);
        }
    }

    private interface IRule
    {
        int Apply();
    }

    private sealed class CountingRule : IRule
    {
        private static int _last;

        public int Apply() => ++_last;
    }

    private sealed class MakesByReflection : Answering
    {
        private readonly IRule _rule = (IRule)Activator.CreateInstance(typeof(CountingRule))!;

        protected override object Answer(string name) => _rule.Apply();
    }

    private sealed class CallsByReflection : Answering
    {
        private static int _last;

        public static int Next() => ++_last;

        protected override object Answer(string name) => GetType().GetMethod(nameof(Next))!.Invoke(null, [])!;
    }

    private sealed class CallsDynamically : Answering
    {
        private static int _last;

        public static int Apply(string name) => _last += name.Length;

        protected override object Answer(string name) => Apply((dynamic)name);
    }

    private sealed class Preferences
    {
        public string Mode { get; set; } = "";
    }

    private sealed class SetsByReflection : Answering
    {
        private static readonly Preferences Current = new();

        protected override object Answer(string name)
        {
            typeof(Preferences).GetProperty(nameof(Preferences.Mode))!.SetValue(Current, name);
            return Current.Mode;
        }
    }

    private sealed class CachesMethods : Answering
    {
        private static readonly ConcurrentDictionary<Type, List<System.Reflection.MethodInfo>> ByType = [];

        protected override object Answer(string name) => ByType.GetOrAdd(name.GetType(), type => [.. type.GetMethods()]).Count;
    }

    private sealed class Turnstile
    {
        private bool _isTaken;

        public bool Pass()
        {
            var wasFree = !_isTaken;
            _isTaken = true;
            _isTaken = false;
            return wasFree;
        }
    }

    private sealed class UsesTurnstile : Answering
    {
        private static readonly Turnstile Gate = new();

        protected override object Answer(string name) => Gate.Pass();
    }

    private sealed class ScannedStock : IStock
    {
        private static readonly ConcurrentDictionary<string, bool> Sold = [];

        public bool Sell(string item) => Sold.TryAdd(item, true);
    }

    private sealed class LockerSerializer(ExtendedActorSystem system) : Akka.Serialization.Serializer(system)
    {
        private static readonly ConcurrentDictionary<Guid, object> Objects = [];

        public override int Identifier => 4711;

        public override bool IncludeManifest => false;

        public override byte[] ToBinary(object obj)
        {
            var key = Guid.NewGuid();
            Objects[key] = obj;
            return key.ToByteArray();
        }

        public override object FromBinary(byte[] bytes, Type type) => Objects[new Guid(bytes)];
    }

    private sealed class CountsPeers : Answering
    {
        public static readonly ConcurrentQueue<Akka.Actor.Address> All = [];

        protected override object Answer(string name) => All.Count;
    }

    private sealed class CountsInPackage : Answering
    {
        protected override object Answer(string name) => Sequence.Next();
    }

    private sealed class StoresInPackage : Answering
    {
        private readonly ISessions[] _sessions = [SessionStores.Open()];

        protected override object Answer(string name) => _sessions[0].Visit(name);
    }

    private sealed class KeepsObjectOfPackage : Answering
    {
        private static readonly Deque<string> Recent = new();

        protected override object Answer(string name)
        {
            lock (Recent)
            {
                Recent.AddToBack(name);
                return Recent.Count;
            }
        }
    }

    private sealed class UsesCachesOfPackages : Answering
    {
        private readonly Deque<string> _recent = new();

        protected override object Answer(string name)
        {
            _recent.AddToBack(Spelling.Normalize(name));
            Serilog.Log.Information("Asked by {Name}", name);
            return Newtonsoft.Json.JsonConvert.SerializeObject(_recent) + new YamlDotNet.Serialization.Serializer().Serialize(name);
        }
    }

    private sealed class Instrumented : Answering
    {
        protected override object Answer(string name) => Interlocked.Increment(ref _requests);
    }
}
