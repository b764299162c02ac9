using ActorLab.Algorithms.Register;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.PrimaryBackup.PairMessage;

namespace ActorLab.Algorithms.PrimaryBackup;

/// <summary>What each server believes itself to be, and what it holds.</summary>
internal static class PairFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Rows,
        Figures = run => [Draw(run)],
        Label = message => message switch
        {
            Update update => $"copy: {update.Copy.Contents}",
            Ack => "have it",
            Claim claim => $"may I end view {claim.View}?",
            Ruling(var view) => $"{view.Primary} has view {view.Number}",
            _ => (message as RegisterMessage)?.Label,
        },
    };

    private static Graph Draw(RunSoFar run)
    {
        var servers = run.All<PairState>();
        var alone = servers.Where(server => server.State.IsAlone && run.IsUp(server.Node)).Select(server => server.Node).ToList();
        var vertices = new List<Vertex>();
        var arrows = new List<Arrow>();
        foreach (var (i, (node, state)) in servers.Index())
        {
            vertices.Add(new Vertex($"{node}", BoxOf(node, state)) { Place = (2 * i, 1.7) });
            if (state.IsPrimary && run.IsUp(node) && LastAnswerOf(node, run) is { } answer)
            {
                var client = $"client on {answer.To.Node}{RequestOf(answer, run)}";
                vertices.Add(new Vertex($"client of {node}", client) { Place = (2 * i, 0) });
                arrows.Add(new Arrow($"{node}", $"client of {node}", "done"));
            }
        }

        vertices.AddRange(run.All<ArbiterState>().Select(arbiter => new Vertex(
            "arbiter", $"{run.NameOf(arbiter.Node)}: arbiter\nview {arbiter.State.Disk.Number} is {arbiter.State.Disk.Primary}'s")
        {
            Place = (1, 2.7),
        }));
        foreach (var (node, state) in servers.Where(server => server.State.IsPrimary && run.IsUp(server.Node)))
        {
            var label = state.IsAlone ? new Box("hears nothing back", Ink.Bad, IsDashed: true) : "copies, then answers";
            arrows.AddRange(servers.Where(other => other.Node != node).Select(other => new Arrow($"{node}", $"{other.Node}", label)));
        }

        var says = alone switch
        {
            [] => "The primary answers a client only when the backup has its copy, so either could go on alone.",
            [var one] => $"{one} has taken its partner for dead, and answers clients alone.",
            _ => "Split brain: a primary and its backup stopped hearing each other, and each took the other for dead. "
                + "Now both are primary, and answer clients from their own copies"
                + (servers.DistinctBy(server => server.State.Disk.Copy.Contents).Count() > 1 ? ", which differ." : "."),
        };
        return new Graph("Who is primary", says, [.. vertices]) { Arrows = [.. arrows] };

        Box BoxOf(NodeId node, PairState state) => new(
            $"{run.NameOf(node)}: {state.Duty}\nin view {state.Disk.View.Number}\n"
                + $"holds {SafeText.Shorten($"{state.Disk.Copy.Contents}", 30)}",
            !run.IsUp(node) ? Ink.Dim : alone.Count > 1 ? Ink.Bad : state.IsPrimary ? Ink.Blue : Ink.Plain);
    }

    /// <summary>A line with what the client had asked for; empty if that is older than the turns that a figure has.</summary>
    private static string RequestOf(PastMessage answer, RunSoFar run) => run.Messages.Where(sent => sent.From == answer.To)
        .Select(sent => sent.Message).OfType<RegisterMessage.Request>()
        .Where(request => request.Number == ((RegisterMessage.Reply)answer.Message).Number)
        .Select(request => $"\nasked: {SafeText.Shorten(request.Label, 30)}").LastOrDefault("");

    private static PastMessage? LastAnswerOf(NodeId server, RunSoFar run) =>
        run.Messages.LastOrDefault(sent => sent.From == PairServer.At(server) && sent.Message is RegisterMessage.Reply);

    private static ActorCard? CardOf(object state) => state switch
    {
        PairState { Disk: var disk } => new(("value", Cards.OrNothing(disk.Copy.Contents.Value)), ("view", $"{disk.View.Number}"))
        {
            Face = Cards.FaceOf(disk.Copy.Contents.Value),
        },
        ArbiterState { Disk: var view } => new(("view", $"{view.Number}"), ("primary", $"{view.Primary}")) { Shape = ActorShape.Square },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        PairState server => [$"has {server.Disk.Copy.Contents}", .. FactsOf(server.Disk.View)],
        ArbiterState arbiter => FactsOf(arbiter.Disk),
        View view => [$"is in view {view.Number}, where {view.Primary} is primary {(view.HasBackup ? "with" : "without")} a backup"],
        _ => [],
    };
}
