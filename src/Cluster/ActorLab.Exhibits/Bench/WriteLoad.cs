using System.Diagnostics;
using ActorLab.Controller;
using ActorLab.Exhibits.Etcd;
using Google.Protobuf;
using HdrHistogram;

namespace ActorLab.Exhibits;

/// <summary>Closed-loop writers against the leader of a target: each has one connection and one put under way.</summary>
internal static class WriteLoad
{
    public const int ValueBytes = 100;

    /// <summary>What one load gave.</summary>
    /// <param name="Target">Of what.</param>
    /// <param name="Clients">How many wrote.</param>
    /// <param name="Micros">From the call to its answer, of the writes that were acknowledged.</param>
    /// <param name="Failures">Calls without an answer that says OK.</param>
    /// <param name="Took">The whole time.</param>
    /// <param name="LeaderSyncs">Syncs of the leader's log.</param>
    /// <param name="AllSyncs">Of all logs.</param>
    /// <param name="Processor">Of all members.</param>
    public sealed record Result(
        string Target, int Clients, LongHistogram Micros, long Failures, TimeSpan Took, long LeaderSyncs, long AllSyncs, TimeSpan Processor)
    {
        public double WritesPerSecond => Micros.TotalCount / Took.TotalSeconds;

        /// <summary>Not a number when nothing was acknowledged.</summary>
        public double Millis(double percentile) => Micros.TotalCount == 0 ? double.NaN : Micros.GetValueAtPercentile(percentile) / 1000.0;

        /// <summary>Processor time of all members for one write.</summary>
        public double MicrosOfProcessor => Processor.TotalMicroseconds / Math.Max(1, Micros.TotalCount);
    }

    /// <summary>Writes for a time, each client its own key.</summary>
    public static Task<Result> For(BenchTarget target, int clients, TimeSpan time, CancellationToken stopped)
    {
        var keys = Enumerable.Range(0, clients).Select(client => $"bench-{client}").ToArray();
        return Run(target, clients, (client, elapsed) => elapsed < time ? keys[client] : null, stopped);
    }

    /// <summary>Makes so many writes, over so many keys.</summary>
    public static Task<Result> Of(BenchTarget target, int clients, long writes, int keys, CancellationToken stopped)
    {
        var begun = 0L;
        return Run(target, clients, (_, _) => Interlocked.Increment(ref begun) is var number && number <= writes ? $"key-{number % keys}" : null, stopped);
    }

    /// <param name="target">What is written to.</param>
    /// <param name="clients">How many write. All are connected before the clock starts.</param>
    /// <param name="next">The key that a client writes next, given the time since the start; null for the end.</param>
    /// <param name="stopped">Ends it.</param>
    private static async Task<Result> Run(BenchTarget target, int clients, Func<int, TimeSpan, string?> next, CancellationToken stopped)
    {
        var leader = await target.Leader(stopped).ConfigureAwait(false);
        var connections = new List<LeanGrpc>();
        try
        {
            while (connections.Count < clients)
            {
                connections.Add(await LeanGrpc.Connect(target.PortOf(leader), stopped).ConfigureAwait(false));
            }

            var micros = new LongHistogram(1, (long)TimeSpan.FromMinutes(2).TotalMicroseconds, 3);
            var syncs = await target.Syncs(stopped).ConfigureAwait(false);
            var processor = Processor(target);
            var watch = Stopwatch.StartNew();
            var writers = connections.ConvertAll(grpc => new Writer(grpc, target.Token, micros));
            await new Pace(clients).Drive(client => writers[client].Write(next(client, watch.Elapsed), stopped), stopped)
                .ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested();
            var took = watch.Elapsed;
            var spent = Processor(target) - processor;
            var after = await target.Syncs(stopped).ConfigureAwait(false);
            return new Result(
                target.Name, clients, micros, writers.Sum(writer => writer.Failures), took,
                after[leader] - syncs[leader], after.Sum(member => member.Value - syncs[member.Key]), spent);
        }
        finally
        {
            connections.ForEach(grpc => grpc.Dispose());
        }
    }

    private static TimeSpan Processor(BenchTarget target) =>
        target.Usage().Aggregate(TimeSpan.Zero, (sum, usage) => sum + usage.Processor);

    /// <summary>The call that puts a value of the usual size.</summary>
    public static GrpcCall Put(string key, string token, TimeSpan? limit = null) => LeanGrpc.Prepare(
        "/etcdserverpb.KV/Put",
        new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(new string('x', ValueBytes)) },
        token,
        limit);

    private sealed class Writer(LeanGrpc grpc, string token, LongHistogram micros)
    {
        private (string Key, GrpcCall Call) _last = ("", Put("", token));

        public long Failures { get; private set; }

        /// <returns>False once there is no key left to write.</returns>
        public async Task<bool> Write(string? key, CancellationToken stopped)
        {
            if (key is null)
            {
                return false;
            }

            _last = key == _last.Key ? _last : (key, Put(key, token));
            var began = Stopwatch.GetTimestamp();
            if (await grpc.Call(_last.Call, stopped).ConfigureAwait(false) is null)
            {
                Failures++;
                return true;
            }

            var took = Stopwatch.GetElapsedTime(began);
            lock (micros)
            {
                micros.RecordValue((long)took.TotalMicroseconds);
            }

            return true;
        }
    }
}
