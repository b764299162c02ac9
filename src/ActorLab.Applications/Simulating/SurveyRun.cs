using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Tries the guesses of the agents on a cluster without faults. A guess is kept only if every node of its program answers it for every
/// key, and nothing is harmed. So a storm that makes it fail has shown something about the program, and not about the guess.
/// </summary>
internal sealed partial class SurveyRun(SurveyJob job)
{
    /// <summary>For each program, of routes and of messages.</summary>
    public const int MaxTried = 40;

    /// <summary>Shards and singletons need a while to find their places.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);

    /// <summary>A guess is blamed for what goes wrong this long after it.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(3);

    private readonly List<Tried> _guesses = [];
    private readonly HashSet<int> _tried = [];
    private readonly HashSet<string> _broken = [];
    private SimulatedCluster _cluster = null!;
    private int? _underWay;

    /// <summary>The first exception that a node has printed since the last request was sent; null if there is none.</summary>
    private string? _printed;
    private string? _harm;

    public async Task Play(SimulatedHosts hosts, RunRecording recording)
    {
        _cluster = new SimulatedCluster(hosts, recording);
        _cluster.Starting += node => node.Process.Print += NoteException;
        await _cluster.Start().ConfigureAwait(false);
        await Task.Delay(Settling).ConfigureAwait(false);
        _cluster.Reports.Judges.IsDisturbed = true; // an actor may well fail at each guess
        NewlyBroken(); // no guess is to blame for these
        _harm = LostNode();
        if (_harm is not null)
        {
            return;
        }

        foreach (var node in _cluster.Nodes.ToList())
        {
            await Find(node).ConfigureAwait(false);
        }

        // Writes come first and deletions last. The second round goes backwards, so that reads and writes meet deleted keys too.
        var places = Enumerable.Range(0, _guesses.Count).ToList();
        foreach (var (round, order) in new[] { places, Enumerable.Reverse(places) }.Index())
        {
            foreach (var place in order.Where(place => _harm is null && _guesses[place] is { Guess.WhyNot: null, Breaks: null }))
            {
                await TryAndWatch(place, round).ConfigureAwait(false);
            }
        }
    }

    /// <param name="trouble">Why the world has ended early; null if it has not.</param>
    public Survey Result(string? trouble)
    {
        var harm = trouble ?? _harm;
        var hosts = _cluster.Network.Missing.Select(one => one.Address).ToArray();
        if (_underWay is not { } last)
        {
            return new Survey(harm is null ? [.. _guesses] : [], hosts) { Trouble = harm, Bootstraps = _cluster.Bootstraps };
        }

        var blamed = _guesses[last] with { Guess = _guesses[last].Guess with { IsBlind = false } };
        var harmful = harm is null ? null : blamed.LeftOut($"after it, {Secrets.Shorten(harm.TrimEnd('.'), 200)}");
        var judged = _guesses.Select((one, place) => harmful is not null && place == last ? harmful
            : !one.IsKept() || one.Breaks is not null ? one
            : _tried.Contains(place) ? ByAnswers(one)
            : one.LeftOut("it was not tried, because too many others did harm"));
        return new Survey([.. judged], hosts) { LeftOut = harmful is null ? null : [harmful, .. _guesses.Where(one => !one.IsKept())] };
    }

    /// <summary>A route that only turns requests away would count as answered, although none of the program's code has run.</summary>
    internal static Tried ByAnswers(Tried tried)
    {
        var statuses = string.Join(" or ", tried.Answers);
        return tried.Guess.Method is null || tried.Answers.Any(status => status is ['2', _, _] or "404" or "409") ? tried
            : tried.Answers.Any(status => status is "401" or "403") ? tried.LeftOut($"it answers {statuses}, so it needs a user to sign in")
            : tried.LeftOut($"it answers the made-up request with {statuses}");
    }

    /// <summary>Such a guess may take effect long after its trial.</summary>
    internal static bool SoundsFatal(string name) => Fatal().IsMatch(name);

    /// <summary>An actor may well trip over an answer that it has not asked for.</summary>
    internal static bool SoundsLikeAnswer(string name) => Answer().IsMatch(name);

    [GeneratedRegex(@"^(?!Get)\w*(Response|Reply|Result|Ack) to ")]
    private static partial Regex Answer();

    [GeneratedRegex(@"(?<![a-z])(?i:shut-?_?down|kill|crash|exit|terminate|restart|poison)(?![a-z])|(?i:cluster).*(?i:leave|down)")]
    private static partial Regex Fatal();

    [GeneratedRegex(@"\b\w*Exception( \(0x\w+\))?: .*")]
    private static partial Regex Thrown();

    private void NoteException(string line)
    {
        if (_printed is null && Thrown().Match(line) is { Success: true } thrown)
        {
            _printed = Secrets.Shorten(thrown.Value.TrimEnd('.'), 160);
        }
    }

    private async Task Find(SimulatedNode node)
    {
        var program = ProgramOf(node);
        var answer = await node.Ask(new NodeRequest("guesses", job.Orders[program], AppWorkload.Limit), default).ConfigureAwait(false);
        if (answer.Status != NodeAnswer.Done)
        {
            throw new Seeded.CannotSimulate($"The routes and actors of {node.Name} cannot be listed: {answer.Body?["error"]}");
        }

        // Every node must know its guesses, but those of the program's first one are the list.
        if (_guesses.Exists(one => one.Program == program))
        {
            return;
        }

        foreach (var sameKind in AgentJson.Read<Guess[]>(answer.Body!.ToJsonString()).GroupBy(guess => guess.Method is null))
        {
            var count = 0;
            foreach (var found in sameKind.Select(guess => new Tried(program, guess)))
            {
                _guesses.Add(job.LeftOut.FirstOrDefault(one => one.Program == program && one.Guess.Name == found.Guess.Name) ?? (
                    !found.IsKept() ? found
                    : SoundsFatal(found.Guess.Name) ? found.LeftOut("by its name, it ends something")
                    : SoundsLikeAnswer(found.Guess.Name) ? found.LeftOut("by its name, it is an answer")
                    : ++count > MaxTried ? found.LeftOut($"only the first {MaxTried} are tried")
                    : found));
            }
        }
    }

    /// <summary>
    /// Anybody can send a request, so a judge that a route breaks has found a mistake of the program. A message may be one that the
    /// program itself would never send that way.
    /// </summary>
    private async Task TryAndWatch(int place, int round)
    {
        _underWay = place;
        var before = _guesses[place];
        _guesses[place] = await Try(before, round).ConfigureAwait(false);
        await Task.Delay(round == 0 ? Aftermath : TimeSpan.Zero).ConfigureAwait(false);
        var broken = NewlyBroken();
        _harm = LostNode() ?? (before.Guess.Method is null ? broken : null);
        if (_harm is null)
        {
            _tried.Add(place);
            _guesses[place] = broken is null ? _guesses[place] : before with { Breaks = broken };
        }
    }

    private async Task<Tried> Try(Tried tried, int round)
    {
        var nodes = _cluster.Nodes.Where(node => ProgramOf(node) == tried.Program).ToList();
        var answers = new SortedSet<string>(tried.Answers, StringComparer.Ordinal);
        for (var call = 0; call < Math.Max(Guess.Keys, nodes.Count); call++)
        {
            var order = new TrialOrder(tried.Guess.Name, (call % Guess.Keys) + 1, AppWorkload.Limit);
            _printed = null;
            try
            {
                var answer = await nodes[(call + round) % nodes.Count].Ask(new NodeRequest("trial", order, order.Limit), default)
                    .ConfigureAwait(false);
                if (answer.Status != NodeAnswer.Done)
                {
                    return tried.LeftOut($"{answer.Body?["error"]}{(_printed is null ? "" : $" ({_printed})")}");
                }

                answers.Add($"{answer.Body}");
            }
            catch (NodeSilent)
            {
                return tried.LeftOut(TrialOrder.NoAnswer);
            }
        }

        return tried with { Answers = [.. answers] };
    }

    /// <returns>A sentence; null if all nodes are still up.</returns>
    private string? LostNode() => _cluster.Mishap?.Sentence
        ?? _cluster.Nodes.Where(node => node.Incarnation > 1 || node.Status() is not ("Up", true))
            .Select(node => $"{node.Name} did not stay up.").FirstOrDefault();

    /// <returns>What a judge says that has broken since the last call; null if none has.</returns>
    private string? NewlyBroken()
    {
        var broken = _cluster.Reports.Judges.JudgeCluster(TraceRing.Now).Where(one => one.Verdict == RunVerdict.Broken).ToList();
        var first = broken.Find(one => !_broken.Contains(one.Name));
        _broken.UnionWith(broken.Select(one => one.Name));
        return first is null ? null : $"{first.Name} breaks. {first.Sentence}";
    }

    private string ProgramOf(SimulatedNode node) => _cluster.Application.ProgramOf(node.Name).Path;
}
