using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Machines;

/// <summary>Keeps appending numbered tokens through one node, to the key of that node's name.</summary>
internal sealed class SteadyWriter : IAsyncDisposable
{
    private readonly ConcurrentQueue<(string Token, HttpStatusCode? Answer)> _history = [];
    private readonly PeriodicTimer _pace = new(TimeSpan.FromMilliseconds(200));
    private readonly TestHost _console;
    private readonly string _node;
    private readonly Task _writing;

    public SteadyWriter(TestHost console, string node)
    {
        (_console, _node) = (console, node);
        _writing = Write();
    }

    private int Acknowledged => _history.Count(write => write.Answer == HttpStatusCode.OK);

    /// <summary>Waits until writes that began after this call have been acknowledged.</summary>
    public async Task MakesProgress()
    {
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var (watch, goal) = (Stopwatch.StartNew(), Acknowledged + 3); Acknowledged < goal; await tick.WaitForNextTickAsync())
        {
            Assert.True(watch.Elapsed < LabProcess.StartLimit, $"{_node} acknowledges no writes; its last answer was {_history.LastOrDefault()}.");
        }
    }

    /// <summary>Stops, and checks that each acknowledged write is there once and in order, and no refused one is.</summary>
    public async Task<string> Verify()
    {
        await DisposeAsync();
        Assert.Empty(Scribe.Judge([.. _history], await _console.PbmUntil($"raft get {_node} --node {_node}")));
        return $"{_history.Count} writes through {_node}, {Acknowledged} acknowledged, none of those lost";
    }

    public async ValueTask DisposeAsync()
    {
        _pace.Dispose();
        await _writing;
    }

    private async Task Write()
    {
        for (var i = 0; await _pace.WaitForNextTickAsync(); i++)
        {
            _history.Enqueue(($"{i};", await _console.Append(_node, _node, $"{i};")));
        }
    }
}
