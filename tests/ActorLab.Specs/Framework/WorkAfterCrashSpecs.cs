using System.Threading.Tasks.Dataflow;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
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
    [InlineData(typeof(CallsUnknownMethod), "the background work of CallsUnknownMethod.Answer")]
    [InlineData(typeof(CleansUpWhenCancelled), "the background work of CleansUpWhenCancelled.Answer")]
    [InlineData(typeof(AnswersBeforeItWrites), "the background work of AnswersBeforeItWrites..ctor")]
    [InlineData(typeof(PipesItsWriteAndAnswers), "the background work of PipesItsWriteAndAnswers.Answer")]
    [InlineData(typeof(SchedulesItsWrite), "the background work of SchedulesItsWrite.Answer")]
    [InlineData(typeof(WritesInDataflow), "the background work of WritesInDataflow..ctor")]
    [InlineData(typeof(DeletesOnClose), "DeletesOnClose.PostStop")]
    [InlineData(typeof(DisposesOfOutbox), "DisposesOfOutbox.PostStop")]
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
    [InlineData(typeof(IgnoresItsToken))]
    [InlineData(typeof(FlushesAfterItsLoop))]
    public async Task A_background_service_that_writes_after_it_is_cancelled_leaves_the_spec_undecided(Type service)
    {
        var failure = await Assert.ThrowsAsync<SpecFailure>(() => AskAndCrash(WithHosted(service)));

        Assert.Contains($"the background work of {service.Name}.ExecuteAsync still runs", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public Task A_background_service_that_ends_with_its_token_passes() => AskAndCrash(WithHosted(typeof(WritesUntilCancelled)));

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_late_write_to_a_test_double_leaves_the_spec_undecided()
    {
        var table = new Table();
        var options = With(typeof(SavesToTable)) with
        {
            Actors = system => Task.FromResult(system.ActorOf(Props.Create(() => new SavesToTable(table)), "program")),
        };

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => AskAndCrash(options));

        Assert.Contains("may store something with Table.Keep", failure.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_crash_releases_a_file_that_a_service_closes_when_it_stops()
    {
        var folder = Directory.CreateTempSubdirectory();
        var options = With(typeof(FlushesEachWrite)) with
        {
            ConfigureHost = (host, node) => host.Services.AddSingleton(new FileInfo(Path.Combine(folder.FullName, node.Name)))
                .AddHostedService<LocksFile>(),
        };
        await using (var spec = await LabSpec.Start(output, options))
        {
            await spec.Crash(n2);
            await spec.Restart(n2);
            await spec.RunOn([n2], Ask);
        }

        folder.Delete(recursive: true);
    }

    [Theory(Timeout = LabSpec.Limit)]
    [InlineData(typeof(FlushesEachWrite))]
    [InlineData(typeof(ClosesUnwrittenStream))]
    [InlineData(typeof(PipesItsWrite))]
    [InlineData(typeof(EndsItsTimer))]
    public Task A_write_that_is_awaited_or_ends_with_its_actor_passes(Type actor) => AskAndCrash(With(actor));

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_write_at_a_graceful_stop_passes()
    {
        await using var spec = await LabSpec.Start(output, With(typeof(FlushesAtStop)));
        await spec.RunOn(spec.Names, Ask);

        await spec[n2].System.Terminate();
        await spec.Crash(n2);

        await spec.RunOn([n1], Ask);
    }

    private static SpecOptions With(Type actor) => new()
    {
        Nodes = 2,
        FormsCluster = false,
        Actors = system => Task.FromResult(system.ActorOf(Props.Create(actor), "program")),
    };

    private static SpecOptions WithHosted(Type service) =>
        With(typeof(FlushesEachWrite)) with { ConfigureHost = (host, _) => host.Services.AddSingleton(typeof(IHostedService), service) };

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

    private sealed class CallsUnknownMethod : Answering
    {
        protected override object Answer(string name)
        {
            _ = Task.Run(() => Stream.Null.SetLength(0));
            return name;
        }
    }

    private sealed class CleansUpWhenCancelled : Answering, IDisposable
    {
        private readonly CancellationTokenSource _stopping = new();

        public void Dispose() => _stopping.Dispose();

        protected override object Answer(string name)
        {
            _ = Import(_stopping.Token);
            return name;
        }

        protected override void PostStop() => _stopping.Cancel();

        private static async Task Import(CancellationToken cancellationToken)
        {
            try
            {
                await Task.Delay(Timeout.Infinite, cancellationToken);
            }
            finally
            {
                Stream.Null.SetLength(0);
            }
        }
    }

    private sealed class AnswersBeforeItWrites : ReceiveActor
    {
        public AnswersBeforeItWrites() => Receive<string>(name => _ = Store(name, Sender));

        private static async Task Store(string name, IActorRef client)
        {
            client.Tell(name);
            await TextWriter.Null.WriteLineAsync(name);
        }
    }

    private sealed class PipesItsWriteAndAnswers : Answering
    {
        protected override object Answer(string name)
        {
            _ = TextWriter.Null.WriteLineAsync(name).PipeTo(ActorRefs.Nobody);
            Sender.Tell(name);
            return name;
        }
    }

    private sealed class SchedulesItsWrite : Answering
    {
        protected override object Answer(string name)
        {
            Context.System.Scheduler.Advanced.ScheduleOnce(TimeSpan.FromHours(1), Stream.Null.Flush);
            return name;
        }
    }

    private sealed class WritesInDataflow : Answering
    {
        private readonly ActionBlock<string> _writer = new(name => TextWriter.Null.WriteLine(name));

        protected override object Answer(string name) => _writer.Post(name);
    }

    private sealed class DeletesOnClose : Answering
    {
        private readonly Stream _lockFile = File.Create(Path.GetTempFileName(), 1, FileOptions.DeleteOnClose);

        protected override object Answer(string name) => name;

        protected override void PostStop() => _lockFile.Dispose();
    }

    private sealed class DisposesOfOutbox : Answering
    {
        private readonly IDisposable[] _parts = [new Outbox()];

        protected override object Answer(string name) => name;

        protected override void PostStop() => _parts[0].Dispose();
    }

    private sealed class Table
    {
        public string? Row { get; private set; }

        public void Keep(string row) => Row = row;
    }

    private sealed class SavesToTable(Table table) : Answering
    {
        protected override object Answer(string name)
        {
            _ = Task.Run(() => table.Keep(name));
            return name;
        }
    }

    private sealed class IgnoresItsToken : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(TimeSpan.FromHours(1), CancellationToken.None);
            Stream.Null.WriteByte(1);
        }
    }

    private sealed class FlushesAfterItsLoop : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                await Task.Delay(Timeout.Infinite, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            Stream.Null.WriteByte(1);
        }
    }

    private sealed class WritesUntilCancelled : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                Stream.Null.WriteByte(1);
                await Task.Delay(TimeSpan.FromHours(1), stoppingToken);
            }
        }
    }

    private sealed class LocksFile(FileInfo file) : IHostedService
    {
        private FileStream? _lock;

        public Task StartAsync(CancellationToken cancellationToken)
        {
            _lock = file.Open(FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            _lock?.Dispose();
            return Task.CompletedTask;
        }
    }

    private sealed class Outbox : IDisposable
    {
        public void Dispose() => TextWriter.Null.WriteLine("unsent");
    }
}
