using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Who told whom what, with each lie marked, and the majority that each lieutenant takes.</summary>
internal static class GeneralsFigures
{
    /// <summary>With more generals than these, the arrows are hard to read, and the table comes first.</summary>
    private const int MaxInRing = 4;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = Draw,
        Groups = Commander,
        Arrows = Arrived,
        Layout = StageLayout.Ring,
        Label = message => SaidIn(message) switch
        {
            GeneralsMessage.Signed signed => $"{signed.Order}, signed {string.Join(", ", signed.Path.Generals)}",
            GeneralsMessage.Oral oral => LabelOf(oral.Path, oral.Order),
            _ => null,
        },
        IsPlumbing = message => message is CampMessage and not CampMessage.Word,
        IsTraitor = state => state is CampState camp
            ? camp.Battles.Values.Any(battle => battle is { IsOver: false, General: not (null or GeneralState.Loyal) })
            : state is not GeneralState.Loyal,
    };

    private static GeneralsMessage? SaidIn(object message) => (message as CampMessage.Word)?.Said ?? message as GeneralsMessage;

    /// <summary>Nobody is outlined where several generals have given orders.</summary>
    private static IEnumerable<ActorGroup> Commander(RunSoFar run) =>
        run.Messages.Where(sent => SaidIn(sent.Message)?.Saying.Path.Count == 1).Select(sent => sent.From).Distinct().ToList() is [var only]
            ? [new(new("commander", Ink.Dim), only.Role, [only.Node])]
            : [];

    /// <summary>The orders that have arrived, each lie marked. Many generals would hide each other's, so of those only the lies.</summary>
    private static IEnumerable<Arrow> Arrived(RunSoFar run)
    {
        var words = WordsOf(run).FindAll(word => word.Sent.ReceivedIn is not null);
        var areFew = words.DistinctBy(word => word.Sent.To).Count() < MaxInRing;
        return from word in words
               where areFew || word.Sent.IsLie
               group word by (word.Sent.From, word.Sent.To) into link
               let worst = link.MaxBy(word => word.Sent.IsLie)
               let label = worst.Sent.IsLie ? new Box($"lie: {worst.Order}", Ink.Bad) : new Box(worst.Order, InkOf(worst.Order))
               orderby worst.Sent.IsLie descending
               select new Arrow(link.Key.From.Node.Name, link.Key.To.Node.Name, label);
    }

    /// <summary>Null for the generals of the paper, who fight one battle only.</summary>
    private static CampMessage.Word? LastWordOf(RunSoFar run) =>
        run.Messages.Select(sent => sent.Message).OfType<CampMessage.Word>().LastOrDefault();

    /// <summary>The orders of the last battle's first two rounds.</summary>
    private static List<Told> WordsOf(RunSoFar run)
    {
        var battle = LastWordOf(run)?.Battle;
        return
        [
            .. from sent in run.Messages
               let said = sent.Message is CampMessage.Word word && word.Battle == battle ? word.Said : sent.Message as GeneralsMessage
               where said is { Saying.Path.Count: 1 or 2 }
               select new Told(sent, said.Saying.Path, said.Saying.Order),
        ];
    }

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var generals = LastWordOf(run)?.Battle is { } id
            ? run.All<CampState>().ToMap(camp => camp.Node, camp => camp.State.Battles.Find(id)?.General)
            : run.All<GeneralState>().ToMap(one => one.Node, one => (GeneralState?)one.State);
        var words = WordsOf(run);
        if (generals.IsEmpty)
        {
            return [];
        }

        if (words.DistinctBy(word => word.Path.Commander).Count() > 1)
        {
            return [Opinions(generals, words)];
        }

        var says = Verdict(generals, words);
        Figure[] figures = [WhoToldWhom(says, generals, words), Majorities(says, generals, words)];
        return generals.Count <= MaxInRing ? figures : figures.Reverse();
    }

    private static Graph WhoToldWhom(string says, Map<NodeId, GeneralState?> generals, List<Told> words)
    {
        var vertices = from general in generals
                       let isCommander = words.Exists(word => word.Path.Commander == general.Key)
                       let heard = words.Where(word => word.Sent.To.Node == general.Key && word.Sent.ReceivedIn is not null)
                       orderby !isCommander
                       select new Vertex(general.Key.Name, BoxOf(general.Key, general.Value, isCommander, heard));
        var arrows = from word in words
                     group word by (word.Sent.From, word.Sent.To) into link
                     let text = string.Join('\n', link.Select(word => LabelOf(word.Path, word.Order)).Distinct())
                     select new Arrow(link.Key.From.Node.Name, link.Key.To.Node.Name, BoxOf(link.MaxBy(word => word.Sent.IsLie)!, text));
        return new Graph("Who told whom", says, [.. vertices]) { Arrows = [.. arrows] };
    }

    private static Grid Majorities(string says, Map<NodeId, GeneralState?> generals, List<Told> words)
    {
        var rows = from general in generals
                   where general.Value is GeneralState.Loyal && !words.Exists(word => word.Path.Commander == general.Key)
                   let heard = generals.Keys.Select(other => Heard(words, other, general.Key))
                   select Seq.Of<Box>([$"{general.Key} hears", .. heard, DecisionOf(general.Value)]);
        var headings = generals.Select(one => IsTraitor(one.Value) ? new Box($"from {one.Key}\ntraitor", Ink.Bad) : $"from {one.Key}");
        return new Grid("Majorities", says, [["", .. headings, "and obeys"], .. rows]);
    }

    /// <summary>Where every general commands a round of his own.</summary>
    private static Grid Opinions(Map<NodeId, GeneralState?> generals, List<Told> words)
    {
        var direct = words.FindAll(word => word.Path.Count == 1);
        var rows = from general in generals
                   let loyal = general.Value as GeneralState.Loyal
                   where loyal is not null
                   let opinions = from other in generals.Keys
                                  let heard = Heard(direct, other, general.Key)
                                  select loyal.Orders.Find(other) is { } taken ? heard with { Text = $"{heard.Text} → {taken}" } : heard
                   select Seq.Of<Box>([$"{general.Key}", .. opinions, DecisionOf(loyal)]);
        var headings = generals.Select(one => IsTraitor(one.Value) ? new Box($"of {one.Key}\ntraitor", Ink.Bad) : $"of {one.Key}");
        return new Grid(
            "Opinions", "Each loyal general hears an opinion from each other one, and → replaces it by the majority of what all report.",
            [["", .. headings, "decides"], .. rows]);
    }

    private static string Verdict(Map<NodeId, GeneralState?> generals, List<Told> words)
    {
        if (words is not [var first, ..])
        {
            return "No order has been sent.";
        }

        var commander = first.Path.Commander;
        var obeyed = (from general in generals
                      let decision = (general.Value as GeneralState.Loyal)?.Decision
                      where general.Key != commander && decision is not null
                      select (general.Key, Decision: decision)).ToList();
        var order = (generals.Find(commander) as GeneralState.Loyal)?.Heard.Find(RelayPath.Of(commander));
        var deeds = string.Join(", ", obeyed.Select(one => $"{one.Key} obeys {one.Decision}"));
        var rule = SaidIn(first.Sent.Message) is GeneralsMessage.Signed ? DecisionRules.Signed : DecisionRules.Oral;
        if (generals.Values.OfType<GeneralState.Loyal>()
            .Any(loyal => loyal.Heard.Keys.Concat(loyal.Signed.Values).Any(path => path.Count > 2)))
        {
            rule += " Further rounds, which can correct these reports, are not drawn.";
        }

        return (obeyed.Count, order) switch
        {
            (0, _) => rule,
            (_, null) => $"The commander {commander} is a traitor: {deeds}. {rule}",
            _ => $"{deeds}, {(obeyed.TrueForAll(one => one.Decision == order) ? "as" : "although")} the loyal {commander} "
                + $"ordered {order}. {rule}",
        };
    }

    private static Box BoxOf(NodeId general, GeneralState? state, bool isCommander, IEnumerable<Told> heard)
    {
        var name = $"{(isCommander ? "commander" : "lieutenant")} {general}";
        var counts = string.Join(", ", heard.CountBy(word => word.Order).Select(same => $"{same.Value} {same.Key}"));
        if (state is GeneralState.Loyal { Refused: > 0 and var refused })
        {
            counts += $"\nrefused {refused} as forged";
        }

        return state switch
        {
            _ when IsTraitor(state) => new Box($"{name}\nTRAITOR", Ink.Bad),
            GeneralState.Loyal { Decision: { } order } when isCommander => new Box($"{name}\norders {order}", InkOf(order)),
            GeneralState.Loyal { Decision: { } order } => new Box($"{name}\n{counts}\nobeys {order}", InkOf(order)),
            _ => $"{name}\n{counts}",
        };
    }

    private static Box Heard(List<Told> words, NodeId speaker, NodeId listener)
    {
        var said = words.FindAll(word => word.Sent.From.Node == speaker && word.Sent.To.Node == listener);
        if (said.Count == 0)
        {
            return speaker == listener ? "" : new Box("nothing", Ink.Dim, IsDashed: true);
        }

        return BoxOf(said.MaxBy(word => word.Sent.IsLie)!, string.Join(" and ", said.Select(word => word.Order).Distinct()));
    }

    private static Box BoxOf(Told word, string text) => word.Sent.IsLie
        ? new Box($"{text}\nLIE", Ink.Bad, word.Sent.ReceivedIn is null)
        : new Box(text, InkOf(word.Order), word.Sent.ReceivedIn is null);

    private static Box DecisionOf(GeneralState? state) =>
        state is GeneralState.Loyal { Decision: { } order } ? new Box(order, InkOf(order)) : "";

    private static bool IsTraitor(GeneralState? state) => state is not (null or GeneralState.Loyal);

    private static Ink InkOf(string order) => order is BattlePlan.Attack or "1" ? Ink.Blue : Ink.Orange;

    private static string LabelOf(RelayPath path, string order) =>
        path.Count < 2 ? order : $"{order}, quoting {path.Generals[path.Count - 2]}";

    private sealed record Told(PastMessage Sent, RelayPath Path, string Order);

    private static ActorCard CardOf(object state) => state switch
    {
        GeneralState.Loyal loyal => new(
            ("holds", Cards.List(loyal.Heard.Values.Concat(loyal.Signed.Keys).Order(StringComparer.Ordinal).CountBy(order => order)
                .Select(same => $"{same.Value} {same.Key}"))),
            ("decides", loyal.Decision is { } decision ? new Box(decision, InkOf(decision)) : Cards.OrNothing(null)))
        {
            Face = loyal.Decision is { } order ? new Box(order, InkOf(order)) : "",
        },
        CampState camp when camp.Battles.Values.LastOrDefault()?.General is { } general => CardOf(general),
        _ => new(),
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        GeneralState.Loyal loyal =>
        [
            .. loyal.Heard.Select(heard =>
                $"has heard that {string.Join(" said that ", heard.Key.Generals.Reverse())} said {heard.Value}"),
            .. loyal.Signed.Select(order => $"holds {order.Key}, signed {order.Value}"),
        ],
        CampState camp => camp.Battles.Values.Select(battle => battle.General).OfType<object>().SelectMany(FactsOf),
        _ => [],
    };
}
