using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Specs.Framework;

/// <summary>Actors with static fields. Those from <see cref="OwnState"/> on are correct.</summary>
internal static class StaticPrograms
{
    public interface IStock
    {
        bool Sell(string item);
    }

    public abstract class Answering : ReceiveActor
    {
        protected Answering() => Receive<string>(name => Sender.Tell(Answer(name)));

        protected abstract object Answer(string name);
    }

    public sealed class Balances : Answering
    {
        private static readonly ConcurrentDictionary<string, decimal> ByName = [];

        protected override object Answer(string name) => ByName.AddOrUpdate(name, 10, (_, balance) => balance + 10);
    }

    public sealed class Tickets : Answering
    {
        private static int Last { get; set; } = 1000;

        protected override object Answer(string name) => ++Last;
    }

    public sealed class NumberedAtStart : Answering
    {
        private static int _last;
        private readonly int _number = Interlocked.Increment(ref _last);

        protected override object Answer(string name) => _number;
    }

    public sealed class AsyncTickets : ReceiveActor
    {
        private static readonly Akka.Util.Internal.AtomicCounter Last = new();

        public AsyncTickets() => ReceiveAsync<string>(async _ =>
        {
            await Task.Yield();
            var ticket = Last.IncrementAndGet();
            Sender.Tell(ticket);
        });
    }

    public sealed class Ledger
    {
        private static Ledger? _instance;
        private readonly ConcurrentQueue<string> _lines = [];

        public static Ledger Instance => _instance ??= new Ledger();

        public int Write(string line)
        {
            _lines.Enqueue(line);
            return _lines.Count;
        }
    }

    public sealed class LazyLedger : Answering
    {
        protected override object Answer(string name) => Ledger.Instance.Write(name);
    }

    public sealed class Accounts : Answering
    {
        private static readonly ConcurrentDictionary<string, Account> ByName = [];

        protected override object Answer(string name) => ByName.GetOrAdd(name, _ => new Account()).Balance += 10;

        private sealed class Account
        {
            public long Balance { get; set; }
        }
    }

    public sealed class Carts : Answering
    {
        private static ConcurrentDictionary<string, ConcurrentBag<string>> ByName { get; } = [];

        protected override object Answer(string name)
        {
            var cart = ByName.GetOrAdd(name, _ => []);
            cart.Add("a book");
            return cart.Count;
        }
    }

    public sealed class Visits : Answering
    {
        private static readonly Dictionary<string, int> ByName = [];

        protected override object Answer(string name) => Count(name);

        private static int Count(string name)
        {
            lock (ByName)
            {
                return ByName[name] = ByName.TryGetValue(name, out var count) ? count + 1 : 1;
            }
        }
    }

    public sealed class Tokens : Answering
    {
        private static readonly ConcurrentDictionary<string, Guid> ByName = [];

        protected override object Answer(string name) => ByName.GetOrAdd(name, _ => Guid.NewGuid());
    }

    public sealed class FirstWins : Answering
    {
        private static string? _winner;

        protected override object Answer(string name) => _winner ??= name;
    }

    public sealed class KnownActor : Answering
    {
        public KnownActor() => Instance = new Branch(Self);

        private static Branch? Instance { get; set; }

        protected override object Answer(string name) => Instance!.Teller;

        private sealed record Branch(IActorRef Teller);
    }

    public static class Store<T>
    {
        public static readonly ConcurrentStack<T> Items = [];
    }

    public sealed class GenericStore : Answering
    {
        protected override object Answer(string name)
        {
            Store<string>.Items.Push(name);
            return Store<string>.Items.Count;
        }
    }

    public sealed class Stock : IStock
    {
        private static readonly HashSet<string> Sold = [];

        public bool Sell(string item) => Sold.Add(item);
    }

    public sealed class Shop(IStock stock) : Answering
    {
        protected override object Answer(string name) => stock.Sell(name);
    }

    public sealed class OwnState : Answering
    {
        private readonly Dictionary<string, int> _visits = [];

        protected override object Answer(string name) => _visits[name] = _visits.GetValueOrDefault(name) + 1;
    }

    public sealed class Constants : Answering
    {
        private static readonly string[] Names = ["ann", "bob"];
        private static readonly Dictionary<string, int> Prices = new() { ["ann"] = 1 };
        private static readonly Random Dice = new();
        private static readonly Regex Word = new(@"\w+");
        private static readonly Lazy<Dictionary<string, int>> Rates = new(() => new() { ["ann"] = 2 });
        private static List<string>? _currencies;
        private static Limits? _limits;
        private static ILoggingAdapter? _log;

        private static List<string> Currencies => _currencies ??= ["EUR"];

        protected override object Answer(string name)
        {
            _log = Context.GetLogger();
            _log.Debug("{0}", name);
            if (_limits == null)
            {
                _limits = new Limits { Min = 1, Max = 9 };
            }

            var rates = Rates.Value;
            return Names.Count(other => other == name) + Prices.GetValueOrDefault(name) + Dice.Next(9) + Random.Shared.Next(9)
                + Word.Count(name) + rates.GetValueOrDefault(name) + Currencies.Count + _limits.Min + _limits.Max;
        }

        private sealed class Limits
        {
            public int Min { get; set; }

            public int Max { get; set; }
        }
    }

    public sealed class Metrics : Answering
    {
        private static readonly Meter Meter = new("shop");
        private static readonly Counter<int> Requests = Meter.CreateCounter<int>("requests");
        private static readonly ConcurrentDictionary<string, int> ByName = [];
        private static readonly Totals All = new();
        private static long _handled;

        public static ConcurrentQueue<string> Seen { get; } = [];

        public static int Answers { get; private set; }

        protected override object Answer(string name)
        {
            Requests.Add(1);
            CountRequest();
            ByName.AddOrUpdate(name, 1, (_, count) => count + 1);
            Seen.Enqueue(name);
            Answers++;
            All.Record(name.Length);
            return name;
        }

        private static long CountRequest() => Interlocked.Increment(ref _handled);

        private sealed class Totals
        {
            public long Letters { get; private set; }

            public void Record(int letters) => Letters += letters;
        }
    }

    public sealed class Caches : Answering
    {
        private static readonly ConcurrentDictionary<string, Regex> Patterns = [];
        private static readonly ConcurrentDictionary<string, string> Capitals = [];
        private static readonly Dictionary<string, int> Lengths = [];

        protected override object Answer(string name) =>
            Patterns.GetOrAdd(name, pattern => new Regex(pattern)).Count(Capitals.GetOrAdd(name, Capitalize)) + LengthOf(name);

        private static string Capitalize(string name) => name.ToUpperInvariant();

        private static int LengthOf(string name)
        {
            lock (Lengths)
            {
                if (!Lengths.TryGetValue(name, out var length))
                {
                    length = name.Length;
                    Lengths[name] = length;
                }

                return length;
            }
        }
    }

    public sealed class PerSystem : Answering
    {
        private static readonly ConcurrentDictionary<ActorSystem, int> Requests = [];

        protected override object Answer(string name) => Requests.AddOrUpdate(Context.System, 1, (_, count) => count + 1);
    }
}
