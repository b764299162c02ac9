using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using static ActorLab.Specs.Framework.StaticPrograms;

namespace ActorLab.Specs.Framework;

/// <summary>A spec's process outlives a crashed node, which must not save a write that a real crash would lose.</summary>
[Trait("Tier", "CI")]
public sealed class WorkAfterCrashSpecs(ITestOutputHelper output)
{
    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(WritesInDroppedTask), "the background work of WritesInDroppedTask.Answer")]
    [InlineData(typeof(WritesFromTimer), "the background work of WritesFromTimer.Answer")]
    [InlineData(typeof(WritesInAsyncVoid), "the background work of WritesInAsyncVoid.Answer")]
    [InlineData(typeof(FlushesAtStop), "FlushesAtStop.PostStop")]
    public async Task A_write_that_may_follow_a_crash_leaves_the_spec_undecided(Type actor, string work)
    {
        var failure = await Assert.ThrowsAsync<SpecFailure>(() => AskAndCrash(With(actor)));

        Assert.StartsWith($"The spec is undecided. n2 has crashed, but {work} still runs", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_service_that_writes_when_it_is_disposed_of_leaves_the_spec_undecided()
    {
        var options = With(typeof(FlushesEachWrite)) with { ConfigureHost = (host, _) => host.Services.AddSingleton<Outbox>() };

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => AskAndCrash(options));

        Assert.StartsWith("The spec is undecided. n2 has crashed, but Outbox.Dispose ", failure.Message, StringComparison.Ordinal);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(FlushesEachWrite))]
    [InlineData(typeof(ClosesUnwrittenStream))]
    [InlineData(typeof(PipesItsWrite))]
    [InlineData(typeof(EndsItsTimer))]
    public Task A_write_that_is_awaited_or_ends_with_its_actor_passes(Type actor) => AskAndCrash(With(actor));

    private static SpecOptions With(Type actor) => new()
    {
        Nodes = 2,
        FormsCluster = false,
        Actors = system => Task.FromResult(system.ActorOf(Props.Create(actor), "program")),
    };

    private static Task Ask(SpecNode node) => node.System.ActorSelection("/user/program").Ask("ann", Patience.Usual);

    private async Task AskAndCrash(SpecOptions options)
    {
        await using var spec = await LabSpec.Start(output, options);
        await spec.RunOn(spec.Names, Ask);
        await spec.Crash(n2);
        await spec.RunOn([n1], Ask);
    }

    private sealed class WritesInDroppedTask : Answering
    {
        protected override object Answer(string name)
        {
            _ = Task.Run(async () => await TextWriter.Null.WriteLineAsync(name));
            return name;
        }
    }

    private sealed class WritesInAsyncVoid : Answering
    {
        protected override object Answer(string name)
        {
            Write(name);
            return name;
        }

        private static async void Write(string name) => await TextWriter.Null.WriteLineAsync(name);
    }

    private sealed class ClosesUnwrittenStream : Answering
    {
        private readonly Stream _lockFile = Stream.Null;

        protected override object Answer(string name)
        {
            if (name.Length == 0)
            {
                File.Delete(name);
            }

            return name;
        }

        protected override void PostStop() => _lockFile.Dispose();
    }

    private sealed class WritesFromTimer : Answering
    {
        private readonly List<System.Threading.Timer> _timers = [];

        protected override object Answer(string name)
        {
            _timers.Add(new(_ => TextWriter.Null.WriteLine(name), null, 0, Timeout.Infinite));
            return name;
        }
    }

    private sealed class EndsItsTimer : Answering
    {
        private readonly List<System.Threading.Timer> _timers = [];

        protected override object Answer(string name)
        {
            _timers.Add(new(_ => TextWriter.Null.WriteLine(name), null, 0, Timeout.Infinite));
            return name;
        }

        protected override void PostStop()
        {
            foreach (var timer in _timers)
            {
                timer.Dispose();
            }
        }
    }

    private sealed class FlushesAtStop : Answering
    {
        private readonly StreamWriter _log = StreamWriter.Null;

        protected override object Answer(string name)
        {
            _log.WriteLine(name);
            return name;
        }

        protected override void PostStop() => _log.Dispose();
    }

    private sealed class FlushesEachWrite : Answering
    {
        private readonly StreamWriter _log = StreamWriter.Null;

        protected override object Answer(string name)
        {
            _log.WriteLine(name);
            _log.Flush();
            return name;
        }

        protected override void PostStop() => _log.Dispose();
    }

    private sealed class PipesItsWrite : ReceiveActor
    {
        public PipesItsWrite() =>
            Receive<string>(name => Task.Run(() => TextWriter.Null.WriteLine(name)).PipeTo(Sender, success: () => name));
    }

    private sealed class Outbox : IDisposable
    {
        public void Dispose() => TextWriter.Null.WriteLine("unsent");
    }
}
