using System.Collections.Immutable;
using System.Reflection;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Specs.Framework;

/// <summary>Uses of immutable hash collections. The methods are virtual, so the check reads them although nothing calls them.</summary>
internal static class HashOrderPrograms
{
    public static IEnumerable<string> NamesIn(Type actor) =>
        actor.GetMethods(BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.Instance).Select(method => method.Name);

    public sealed record Seat(string Row, int Number);

    public sealed record Roster(IReadOnlyCollection<string> Names);

    public sealed record Admission(string Name);

    public sealed record Greeting(string Name);

    public sealed record Nomination(string Name);

    public interface IPicker
    {
        string Pick(object candidates);
    }

    public abstract class WithCollections : StaticPrograms.Answering
    {
        protected ImmutableHashSet<string> Names { get; set; } = ["ann", "bob"];

        protected ImmutableHashSet<Seat> Seats { get; } = [];

        protected ImmutableDictionary<string, int> Votes { get; } = ImmutableDictionary<string, int>.Empty;

        protected override object Answer(string name) => name;
    }

    public class Wrong : WithCollections
    {
        private readonly Queue<string> _waiting = [];
        private int _next;

        public Wrong()
        {
            Receive<Admission>(admission => _waiting.Enqueue(admission.Name));
            Receive<Nomination>(nomination => { Leader = nomination.Name; });
        }

        private string Leader { get; set; } = "";

        public virtual void SendsToRegister()
        {
            foreach (var name in Names)
            {
                Self.Tell(new Nomination(name));
            }
        }

        public virtual object BreaksTie() => Votes.OrderByDescending(vote => vote.Value).First();

        public virtual object BreaksTieInPlace()
        {
            var list = Names.ToList();
            list.Sort((one, other) => one.Length - other.Length);
            return list[0];
        }

        public virtual void DealsInTurn(IActorRef[] workers)
        {
            var next = 0;
            foreach (var name in Names)
            {
                workers[next++ % workers.Length].Tell(new Greeting(name));
            }
        }

        public virtual void NumbersByField()
        {
            foreach (var name in Names)
            {
                Context.Child(name).Tell(_next);
                _next++;
            }
        }

        public virtual void SendsToQueue()
        {
            foreach (var name in Names)
            {
                Self.Tell(new Admission(name));
            }
        }

        public virtual object PicksBehindInterface(IPicker picker) => picker.Pick(Names);

        public virtual object PicksBehindDelegate(Func<object, string> pick) => pick(Names);

        public virtual object ComparesJson(string theirs) => System.Text.Json.JsonSerializer.Serialize(Votes) == theirs;

        public virtual object? Returns()
        {
            foreach (var (name, votes) in Votes)
            {
                if (votes > 0)
                {
                    return name;
                }
            }

            return null;
        }

        public virtual async Task Breaks(IActorRef peer)
        {
            foreach (var name in Names.Where(name => name != ""))
            {
                if (await peer.Ask<bool>(name))
                {
                    break;
                }
            }
        }

        public virtual object FillsList()
        {
            var list = new List<string>();
            foreach (var name in Votes.Keys)
            {
                list.Add(name.Trim());
            }

            return list;
        }

        public virtual void FillsQueueInHelper()
        {
            foreach (var name in Names)
            {
                Admit(name);
            }
        }

        public virtual object KeepsLast()
        {
            var last = "";
            foreach (var name in Names)
            {
                last = name;
            }

            return last;
        }

        public virtual void SendsList() => Sender.Tell(new Roster(Names.ToList()));

        public virtual void SendsSpread() => Sender.Tell(new Roster([.. Names, "eve"]));

        public virtual object IndexesArray() => Names.Select(name => name.Length).ToArray()[0];

        public virtual object Joins() => string.Join(",", Names);

        public virtual object FindsFirst() => Votes.First(vote => vote.Value > 0);

        public virtual object Numbers() => Names.Select((name, index) => (name, index)).ToImmutableHashSet();

        public virtual object PicksRecord() => Seats.Where(seat => seat.Number > 1).Select(seat => seat.Row).First();

        public virtual object CopiesToQueue() => new Queue<string>(Names);

        public virtual object PicksInHelper() => Pick(1, Names);

        public virtual object PicksFromInterface(IImmutableSet<string> members) => members.Last();

        private static string Pick(int place, IEnumerable<string> candidates) => candidates.ElementAt(place);

        private void Admit(string name) => _waiting.Enqueue(name);
    }

    public class Right : WithCollections
    {
        public virtual object TellsEach()
        {
            var total = 0;
            foreach (var (name, votes) in Votes)
            {
                if (votes == 0)
                {
                    continue;
                }

                total += votes;
                Context.Child(name).Tell($"{name} has {votes}");
                Context.GetLogger().Info("{0} has {1}", [name, votes]);
            }

            return total;
        }

        public virtual object GreetsEach(IActorRef peer)
        {
            var (count, longest) = (0, 0);
            foreach (var name in Names)
            {
                var length = name.Length;
                peer.Tell(new Greeting(name[..length]));
                longest = Math.Max(longest, length);
                count++;
            }

            return (count, longest);
        }

        public virtual object BreaksTieByName() => Votes.OrderByDescending(vote => vote.Value).ThenBy(vote => vote.Key).First();

        public virtual object BreaksTieByNameOfRecord(ImmutableHashSet<Greeting> all) =>
            all.OrderBy(greeting => greeting.Name.Length).ThenBy(greeting => greeting.Name).First();

        public virtual object SumsByXor()
        {
            var sum = 0;
            foreach (var name in Names)
            {
                sum ^= Akka.Util.MurmurHash.StringHash(name);
            }

            return sum;
        }

        public virtual void SendsJson() => Sender.Tell(System.Text.Json.JsonSerializer.Serialize(Votes));

        public virtual void PassesSet(Action<ImmutableHashSet<string>> publish) => publish(Names);

        public virtual async Task AsksEach(IActorRef peer)
        {
            foreach (var name in Names)
            {
                await peer.Ask(name);
            }

            await Task.WhenAll(Names.Select(name => peer.Ask(name)));
        }

        public virtual void RemovesSome()
        {
            var expired = new List<string>();
            foreach (var name in Names.Where(name => name.Length > 3).ToList())
            {
                expired.Add(name);
            }

            foreach (var name in expired)
            {
                Names = Names.Remove(name);
            }
        }

        public virtual object Sorts()
        {
            var list = Names.ToList();
            list.Sort(StringComparer.Ordinal);
            return (list, Votes.OrderBy(vote => vote.Key).Select(vote => vote.Value).ToArray(), string.Join(",", Names.Order()));
        }

        public virtual object Counts() =>
            (Names.Count(name => name != ""), Votes.Values.Sum(), Votes.Keys.Contains("ann"), Seats.Select(seat => seat.Number).Max());

        public virtual void Grows(string name) => Names = [.. Names, name];

        public virtual void Filters() => Names = Names.Union(Votes.Keys).Where(name => name != "").ToImmutableHashSet();

        public virtual void SendsSet() => Sender.Tell((Names, new Roster(Names)));

        public virtual void Logs() => Context.GetLogger().Info($"Members: {string.Join(", ", Names)}");

        public virtual object ListsNumbers(ImmutableHashSet<int> numbers, ImmutableSortedSet<string> names) =>
            (numbers.ToList(), names.ToList());
    }
}
