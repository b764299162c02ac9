using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.BenOr;

/// <summary>What each process reported and proposed, round by round.</summary>
internal static class BenOrFigures
{
    private const int MaxSteps = 6;

    /// <summary>Where the first turns are no longer known, some messages of the oldest steps may be missing.</summary>
    private const int StepsPartlyForgotten = 2;

    private const string Reports = "report";
    private const string Proposals = "proposal";

    private const string Rule = "Each box has what a process sent, and what it saw of the column before. It proposes a value that a "
        + "majority reported, or else \"?\". Enough proposals decide a value, and fewer carry it into the next round. After only \"?\" it "
        + "tosses a coin, until the coins fall alike.";

    private static readonly (int Round, string Verb) First = (1, Reports);

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = run => [Rounds(run)],
        Label = message => SaidIn(message) is var (round, verb, value) ? $"{verb} {ConsensusFigures.TextOf(value)} (round {round})" : null,
    };

    private static Grid Rounds(RunSoFar run)
    {
        // On a cluster, hosts run one instance after another.
        var instance = run.Messages.Select(sent => sent.Message).OfType<HostMessage.Step>().LastOrDefault()?.Instance;
        var words = (from sent in run.Messages
                     where (sent.Message as HostMessage)?.Instance == instance
                     let what = SaidIn(sent.Message)
                     where what is not null
                     select new Word(sent, (what.Value.Round, what.Value.Verb), what.Value.Value)).ToList();

        // With its decision a process sends the words of one more round, only so that the others need not wait for it.
        var partings = words.GroupBy(word => word.Sent.SentIn).Where(turn => DecisionIn(run.Turns[turn.Key].After) is not null)
            .SelectMany(turn => turn.Where(word => word.Step.Round == turn.Max(one => one.Step.Round))).ToList();
        var said = words.Except(partings).ToList();
        var all = said.Select(word => word.Step).Distinct().ToList();
        var steps = all.TakeLast(MaxSteps).ToList();
        var explained = run.Turns is [{ Before: null }, ..] ? all : all.Skip(StepsPartlyForgotten).ToList();
        var processes = run.All<object>().Where(one => one.State is IConsensusState or HostState).ToList();
        var rows = processes.Select(process => Seq.Of<Box>(
        [
            run.NameOf(process.Node),
            .. steps.Select(step => BoxOf(said.FindAll(word => (word.Sent.From.Node, word.Step) == (process.Node, step)))),
            Explained(ConsensusFigures.BoxOf(DecisionIn(process.State)), partings.Find(word => word.Sent.From.Node == process.Node)),
        ]));
        return new Grid("Rounds", Rule, [["", .. steps.Select(step => new Box($"round {step.Round}\n{step.Verb}")), "decision"], .. rows]);

        int? DecisionIn(object state) => state is HostState host
            ? host.Parts.Values.FirstOrDefault(part => part.Instance == instance)?.Process.Disk.Decided
            : (state as IConsensusState)?.Disk.Decided;

        Box BoxOf(List<Word> own) => own.Select(word => word.Value).Distinct().ToList() switch
        {
            [] => "",
            [var only] => Explained(only is null ? new Box("?", Ink.Dim) : ConsensusFigures.BoxOf(only), own[0]),
            var several => new Box(string.Join(" and ", several.Select(ConsensusFigures.TextOf)), Ink.Bad),
        };

        Box Explained(Box box, Word? word) => word is not null && (word.Step == First || explained.Contains(word.Earlier))
            ? box with { Text = $"{box.Text}\n{ReasonFor(word, words)}" }
            : box;
    }

    /// <summary>What its sender had heard of the step before, its own word included.</summary>
    private static string ReasonFor(Word word, List<Word> words)
    {
        if (word.Sent.IsLie || word.Step == First)
        {
            return word.Sent.IsLie ? "a lie" : "its input";
        }

        var self = word.Sent.From;
        var heard = words.Where(one => one.Step == word.Earlier)
            .Where(one => one.Sent.From == self || (one.Sent.To == self && one.Sent.ReceivedIn <= word.Sent.SentIn))
            .DistinctBy(one => one.Sent.From).OrderBy(one => one.Sent.From).Select(one => one.Value).ToList();
        var isToss = word.Step.Verb == Reports && heard.TrueForAll(value => value is null);
        return $"saw {string.Join(' ', heard.Select(ConsensusFigures.TextOf))}{(isToss ? "\nCOIN TOSS" : "")}";
    }

    private static (int Round, string Verb, int? Value)? SaidIn(object message) => message switch
    {
        HostMessage.Step step => SaidIn(step.Message),
        BenOrMessage.Report(var round, var value) => (round, Reports, value),
        BenOrMessage.Proposal(var round, var value) => (round, Proposals, value),
        _ => null,
    };

    private sealed record Word(PastMessage Sent, (int Round, string Verb) Step, int? Value)
    {
        public (int Round, string Verb) Earlier => Step.Verb == Reports ? (Step.Round - 1, Proposals) : (Step.Round, Reports);
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        BenOrState process => new(
            ("input", Cards.OrNothing(process.Disk.Input)),
            ("round", Cards.OrNothing(process.At?.Round)),
            ("decided", Cards.OrNothing(process.Disk.Decided)))
        {
            Face = ConsensusCards.FaceOf(process.Disk.Input, process.Disk.Decided),
        },
        HostState { Latest: { } latest } host when host.Parts.Find(latest) is { } part => CardOf(part.Process),
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        BenOrState process => process.Heard.Select(heard =>
            $"has {Counted.Of(heard.Value.Count, heard.Key.Step == BenOrStep.Reports ? "report" : "proposal")} of round {heard.Key.Round}"),
        HostState host => host.Parts.Values.SelectMany(part => FactsOf(part.Process)),
        _ => [],
    };
}
