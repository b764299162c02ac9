using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Tries the guesses of the agents on a cluster without faults. A guess is kept only if every node of its program answers it for every
/// key, and nothing is harmed. So a storm that makes it fail has shown something about the program, and not about the guess.
/// </summary>
internal sealed partial class SurveyRun(SurveyJob job)
{
    /// <summary>Both limits are for each actor, and for the routes of each program. So no actor uses up the share of another.</summary>
    private const int MaxKept = 40, MaxTried = 300;

    /// <summary>Shards and singletons need a while to find their places.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);

    /// <summary>A guess is blamed for what goes wrong this long after it.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(3);

    private readonly List<Tried> _guesses = [];
    private readonly HashSet<int> _tried = [];
    private readonly HashSet<string> _broken = [];
    private SimulatedCluster _cluster = null!;
    private string[] _brokenAtStart = [];
    private int? _underWay;

    /// <summary>The first exception that a node has printed since the last request was sent; null if there is none.</summary>
    private string? _printed;

    /// <summary>The first exception of an actor since the guess under way was first sent; null if there is none.</summary>
    private string? _ofActor;
    private string? _harm;

    public async Task Play(SimulatedHosts hosts, RunRecording recording)
    {
        _cluster = new SimulatedCluster(hosts, recording);
        _cluster.Starting += node => node.Process.Print += NoteException;
        _cluster.Reports.ActorFailed += NoteFailedActor;
        await _cluster.Start().ConfigureAwait(false);
        await Task.Delay(Settling).ConfigureAwait(false);
        _cluster.Reports.Judges.IsDisturbed = true; // an actor may well fail at each guess
        _brokenAtStart = NewlyBroken();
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
                if (round == 0 && LimitFor(_guesses[place]) is { } limit)
                {
                    _guesses[place] = _guesses[place].LeftOutAndListed(limit);
                    continue;
                }

                await TryAndWatch(place, round).ConfigureAwait(false);
            }
        }
    }

    /// <param name="trouble">Why the world has ended early; null if it has not.</param>
    public Survey Result(string? trouble)
    {
        var harm = trouble ?? _harm;
        var survey = new Survey([], [.. _cluster.Network.Missing.Select(one => one.Address)]) { BrokenAtStart = _brokenAtStart };
        if (_underWay is not { } last)
        {
            return survey with { Guesses = harm is null ? [.. _guesses] : [], Trouble = harm, Bootstraps = _cluster.Bootstraps };
        }

        if (harm is not null && _guesses[last].Breaks is null)
        {
            var why = $"after it, {Secrets.Shorten(harm.TrimEnd('.'), 400)}";
            _guesses[last] = _guesses[last].LeftOutAndListed(why) with { HasFailed = true };
        }

        var judged = _guesses.Select((one, place) => IsSettled(one) ? one
            : _tried.Contains(place) ? ByAnswers(one)
            : one.LeftOutAndListed("it was not tried after too many others did harm"));
        return survey with { Guesses = [.. judged], LeftOut = harm is null ? null : [.. _guesses.Where(IsSettled)] };

        static bool IsSettled(Tried tried) => !tried.IsKept() || tried.Breaks is not null;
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

    private void NoteFailedActor(AgentEvent failure)
    {
        var exception = Secrets.Shorten($"{failure.Subject}: {failure.Text.Split('\n')[0]}".TrimEnd('.'), 160);
        _ofActor ??= exception;
        _printed ??= exception;
    }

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

        // An operation goes to any node of its program, so only the guesses of the first one can be kept.
        var known = _guesses.Where(one => one.Program == program).Select(one => one.Guess.Name).ToHashSet();
        var guesses = AgentJson.Read<Guess[]>(answer.Body!.ToJsonString()).Where(guess => !known.Contains(guess.Name));
        foreach (var found in guesses.Select(guess => new Tried(program, guess)))
        {
            _guesses.Add(job.LeftOut.FirstOrDefault(one => one.Program == program && one.Guess.Name == found.Guess.Name) ?? (
                !found.IsKept() ? found
                : known.Count > 0 ? found.LeftOut(TrialOrder.NotOnEveryNode)
                : SoundsFatal(found.Guess.Name) ? found.LeftOut("by its name, it ends something")
                : SoundsLikeAnswer(found.Guess.Name) ? found.LeftOut("by its name, it is an answer")
                : found));
        }
    }

    /// <returns>Why this guess is not tried; null if there is room for it.</returns>
    private string? LimitFor(Tried next)
    {
        var earlier = _tried.Select(place => _guesses[place]).Where(next.HasSameTarget).ToList();
        var kind = next.Guess.Method is null ? "messages of an actor" : "routes of a program";
        return earlier.Count(one => ByAnswers(one).IsKept()) >= MaxKept ? $"only {MaxKept} {kind} become operations"
            : earlier.Count >= MaxTried ? $"only {MaxTried} {kind} are tried"
            : null;
    }

    /// <summary>
    /// Anybody can send a request, so a judge that a route breaks has found a mistake of the program. So has a message that is answered
    /// on some node. Any other message may be one that the program itself would never send that way.
    /// </summary>
    private async Task TryAndWatch(int place, int round)
    {
        _underWay = place;
        _ofActor = null;
        var before = _guesses[place];
        _guesses[place] = await Try(before, round).ConfigureAwait(false);
        await Task.Delay(round == 0 ? Aftermath : TimeSpan.Zero).ConfigureAwait(false);
        _guesses[place] = _guesses[place] with { Thrown = before.Thrown ?? _ofActor };
        var broken = NewlyBroken().FirstOrDefault();
        var isRoute = before.Guess.Method is not null;
        if (broken is not null && LostNode() is null && (isRoute || await IsAnsweredSomewhere(before).ConfigureAwait(false)))
        {
            _guesses[place] = before with { Breaks = broken };
        }

        // A judge breaks only once in a run, so the next messages need a new one.
        _harm = LostNode() ?? (isRoute ? null : broken);
        if (_harm is null)
        {
            _tried.Add(place);
        }
    }

    private async Task<Tried> Try(Tried tried, int round)
    {
        var nodes = NodesOf(tried);
        for (var call = 0; call < Math.Max(Guess.Keys, nodes.Count) && tried.IsKept(); call++)
        {
            tried = await Send(tried, nodes[(call + round) % nodes.Count], (call % Guess.Keys) + 1).ConfigureAwait(false);
        }

        return tried;
    }

    /// <summary>One node hosts the entity, so there the message needs no network.</summary>
    private async Task<bool> IsAnsweredSomewhere(Tried tried)
    {
        foreach (var node in NodesOf(tried))
        {
            if ((await Send(tried, node, key: 1).ConfigureAwait(false)).IsKept())
            {
                return true;
            }
        }

        return false;
    }

    private async Task<Tried> Send(Tried tried, SimulatedNode node, int key)
    {
        var order = new TrialOrder(tried.Guess.Name, key, AppWorkload.Limit);
        _printed = null;
        string why;
        try
        {
            var answer = await node.Ask(new NodeRequest("trial", order, order.Limit), default).ConfigureAwait(false);
            if (answer.Status == NodeAnswer.Done)
            {
                return tried with { Answers = [.. tried.Answers.Union([$"{answer.Body}"]).Order(StringComparer.Ordinal)] };
            }

            why = $"{answer.Body?["error"]}";
        }
        catch (NodeSilent)
        {
            why = TrialOrder.NoAnswer;
        }

        // After one answer, a blind guess is known to be right.
        var hasFailed = _printed is not null || why is not (TrialOrder.NoAnswer or TrialOrder.NotOnEveryNode);
        var reason = _printed is null ? why : $"{why} ({_printed})";
        return (tried.Answers.Length > 0 ? tried.LeftOutAndListed(reason) : tried.LeftOut(reason)) with { HasFailed = hasFailed };
    }

    private List<SimulatedNode> NodesOf(Tried tried) => [.. _cluster.Nodes.Where(node => ProgramOf(node) == tried.Program)];

    /// <returns>A sentence; null if all nodes are still up.</returns>
    private string? LostNode() => _cluster.Mishap?.Sentence
        ?? _cluster.Nodes.Where(node => node.Incarnation > 1 || node.Status() is not ("Up", true))
            .Select(node => $"{node.Name} did not stay up.").FirstOrDefault();

    /// <returns>What each judge says that has broken since the last call.</returns>
    private string[] NewlyBroken() =>
    [
        .. _cluster.Reports.Judges.JudgeCluster(TraceRing.Now).Where(one => one.Verdict == VerdictKind.Violated && _broken.Add(one.Name))
            .Select(one => $"{one.Name} breaks. {one.Sentence}"),
    ];

    private string ProgramOf(SimulatedNode node) => _cluster.Application.ProgramOf(node.Name).Path;
}
