using System.Text;

namespace ActorLab.Tests.Playground.Parity;

/// <summary>
/// Writes a program of small actors that block, await, stash, stop and throw. They run one after another, and each has all its messages
/// before it takes the first, so what the program prints does not depend on timing.
/// </summary>
internal sealed class ActorGenerator(int seed)
{
    private const int Messages = 4;

    private static readonly string[] PlainSteps =
    [
        "Thread.Sleep(5);", "Task.Delay(5).Wait();", "Pause();", "_ = Load().Result;", "lock (Gate) { Thread.Sleep(2); }",
        "Context.Stop(Self);", "Task.Run(() => ((IInternalActorRef)self).Stop()).Wait();", "Stash.UnstashAll();",
        "if (Seen.Add(m)) { Stash.Stash(); return; }", "if (Seen.Add(-m)) { throw new FormatException(); }",
        "Say(TaskScheduler.Current.GetType().Name);", "Say(Sender.Path.Name);",

        // Result of the task itself might run it on this thread.
        "Say(Try(() => Task.Run(() => Sender).WaitAsync(Long).Result));",
    ];

    /// <summary>Here <c>Load().Result</c> would be a deadlock, and whether a stop overtakes an await would be a race.</summary>
    private static readonly string[] AsyncSteps =
    [
        .. PlainSteps.Where(step => !step.Contains("Load", StringComparison.Ordinal) && !step.Contains("Stop", StringComparison.Ordinal)),
        "await Task.Delay(5);", "await Load();", "await Task.Yield();",
    ];

    private readonly Random _random = new(seed);

    public string Program(int actors)
    {
        var numbers = Enumerable.Range(0, actors).ToList();
        return $$"""
            var system = Start();
            {{string.Join('\n', numbers.Select(number => $"await Play<Actor{number}>();"))}}
            Say("done");

            async Task Play<T>() where T : Generated, new()
            {
                Say(typeof(T).Name);
                Generated.Seen.Clear();
                Generated.Filled = Signal();
                var actor = system.ActorOf<T>();
                var ended = actor.WatchAsync();
                foreach (var message in Enumerable.Range(1, {{Messages}})) { actor.Tell(message, ActorRefs.NoSender); }
                actor.Tell(PoisonPill.Instance);
                Generated.Filled.SetResult();
                await ended;
            }

            abstract class Generated : ReceiveActor, IWithUnboundedStash
            {
                public static readonly HashSet<int> Seen = [];
                public static readonly object Gate = new();
                public static TaskCompletionSource Filled;
                protected readonly IActorRef self = Context.Self;
                public IStash Stash { get; set; }
                protected override void PreStart() => Filled.Task.Wait();
                protected override void PostRestart(Exception reason) => Say("restarted");
                protected override void PostStop() => Say("stopped");
                protected void Pause() { Thread.Sleep(3); Say(Self == self); }
                protected static async Task<int> Load() { await Task.Delay(3); return 1; }
            }
            {{string.Join('\n', numbers.Select(Actor))}}
            """;
    }

    private string Actor(int number)
    {
        var text = new StringBuilder($"class Actor{number} : Generated {{ public Actor{number}() {{\n");
        for (var message = 1; message <= Messages; message++)
        {
            var isAsync = _random.Next(3) == 0;
            var steps = _random.GetItems(isAsync ? AsyncSteps : PlainSteps, _random.Next(1, 5))
                .Select((step, index) => $"{step} Say($\"{{m}}.{index}\");");
            var (receive, modifier) = isAsync ? ("ReceiveAsync", "async ") : ("Receive", "");
            text.Append($"{receive}<int>({modifier}m => {{ {string.Join(' ', steps)} }}, m => m == {message});\n");
        }

        return $"{text}}} }}";
    }
}
