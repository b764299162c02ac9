using ActorLab.Algorithms.Register;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.ChainReplication.ReplicationMessage;

namespace ActorLab.Algorithms.ChainReplication;

/// <summary>The master's chain, and how far the newest write has come.</summary>
internal static class ReplicationFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Rows,
        Figures = Draw,
        IsPlumbing = message => message is Configure or Alive or Update { Writer: null },
        Label = message => message switch
        {
            Update update => $"update: {update.Copy.Contents}",
            Configure configure => $"chain {configure.Chain}",
            Alive => "alive",
            Confirm confirm => $"confirm {confirm.Contents}",
            _ => (message as RegisterMessage)?.Label,
        },
    };

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        if (run.All<ChainMasterState>() is not [var (_, master)])
        {
            return [new Graph("The chain", "The master has not started yet.", [])];
        }

        var chain = master.Disk.Chain;
        var held = run.All<ChainServerState>().ToMap(server => server.Node, server => server.State.Disk.Copy.Contents);
        var (atHead, atTail) = (HeldBy(chain.Head), HeldBy(master.Disk.UpToDate.Last));
        var members = chain.Servers.Select((node, i) => new Vertex(
            $"{node}", new Box(TextOf(node), Box.InkOf(HeldBy(node).Version), IsDashed: HeldBy(node) != atTail))
        {
            Place = (i, 1.7),
        });
        var removed = held.Keys.Except(chain.Servers)
            .Select((node, i) => new Vertex($"{node}", new Box($"{TextOf(node)}\nremoved", Ink.Dim)) { Place = (i, 3) });
        Seq<Vertex> users =
        [
            new("writes", "writes") { Place = (0, 0) },
            new("answers", "reads, and all answers") { Place = (Math.Max(1, chain.Servers.Count - 1), 0) },
        ];
        var says = atHead == atTail
            ? "Writes enter at the head, and the tail answers. What the tail has, every server of the chain has."
            : $"Version {atHead.Version} is on its way down the chain. Until it reaches the tail, reads return version {atTail.Version}.";
        return
        [
            new Graph("The chain", says, [.. users, .. members, .. removed])
            {
                Arrows =
                [
                    new("writes", $"{chain.Head}", "head"),
                    .. chain.Servers.Zip(chain.Servers.Skip(1), (one, next) => new Arrow($"{one}", $"{next}", "")),
                    new($"{chain.Tail}", "answers", "tail"),
                ],
            },
        ];

        Contents HeldBy(NodeId node) => held.FindOr(node, RegisterCopy.Empty.Contents);

        string TextOf(NodeId node) => $"{run.NameOf(node)}\n{SafeText.Shorten($"{HeldBy(node)}", 30)}";
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        ChainServerState { Disk.Copy.Contents: var copy } server =>
            new(("value", Cards.OrNothing(copy.Value)), ("version", $"{copy.Version}"))
            {
                Status = server.Duty,
                Face = Cards.FaceOf(copy.Value),
            },
        ChainMasterState { Disk.Chain: var chain } => new(("chain", string.Join(" → ", chain.Servers)), ("epoch", $"{chain.Epoch}"))
        {
            Shape = ActorShape.Square,
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ChainServerState server => [$"has {server.Disk.Copy.Contents}", .. FactsOf(server.Disk.Chain)],
        ChainMasterState master => FactsOf(master.Disk.Chain),
        ServerChain chain => [$"its chain is {string.Join(", ", chain.Servers)}, in epoch {chain.Epoch}"],
        _ => [],
    };
}
