using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Puts a program's actors on a lesson's reel: one picture for each message that they handle.</summary>
/// <param name="reel">Gets the pictures.</param>
/// <param name="originals">The lesson's files. A picture carries the text of one that was edited.</param>
internal sealed class ProgramCamera(Reel reel, Dictionary<string, string> originals)
{
    private const string Source = "An Akka.NET program, running in this page";

    /// <summary>Of one command. A burst of messages would otherwise keep the reader waiting.</summary>
    private const int MaxPictures = 5;

    private (ClusterMoment Moment, Shot Shot)? _last;
    private int _count;

    public void ShootStill(ProgramPosition position) => Add(position, position.Moment.Messages.After!, turn: null);

    /// <summary>Keeps the last picture's caption, if that is of the same moment.</summary>
    public void ShootAgain(ProgramPosition position)
    {
        if (_last is var (moment, shot) && moment == position.Moment)
        {
            reel.Add(ShotWeight.Essential, () => shot);
        }
        else
        {
            ShootStill(position);
        }
    }

    /// <returns>A sentence for each turn between the two moments, also for those without a picture.</returns>
    public List<string> Film(ClusterMoment from, ProgramPosition to)
    {
        MessageStep[] steps =
        [
            .. to.Moment.Path().Skip(from.Number + 1).SelectMany(moment => moment.Messages.Steps)
                .Where(step => step.Hop?.Is(HopTraits.Own) != false),
        ];
        var turns = ProgramWords.TurnsOf(from.Messages.After!, steps);
        var end = to.Moment.Messages.After!;
        var count = Math.Min(turns.Count, MaxPictures);
        for (var place = 0; place < count - 1; place++)
        {
            var turn = turns[place * turns.Count / count];
            Add(to, turn.After, turn);
        }

        Add(to, end, turns.LastOrDefault(), to.Moment.Ending ?? (count == 0 ? ProgramWords.WithoutTurn(steps, end) : null));
        return turns.ConvertAll(turn => turn.Sentence);
    }

    /// <summary>The code outside the actors only passes on the reader's clicks, so it is not drawn.</summary>
    private static ActorsFrame ActorsOf(ClusterMoment moment, ActorsState state, ProgramTurn? turn)
    {
        var scene = new ActorsScene(state, [], moment.Time) { TakesMoves = true }.ToFrame(new ActorsLook());
        ShownActor[] actors =
        [
            .. scene.Actors.Where(actor => actor.Kind is PlaceKind.Own or PlaceKind.Router or PlaceKind.Library || actor.Name == "journal")
                .Select(actor => actor.Event?.Text == "started" ? actor with { Event = null } : actor)
                .Select(actor => actor.Kind == PlaceKind.Journal ? actor with { Fields = StoredBy(moment) } : actor),
        ];
        List<ShownHop> hops = [.. scene.Hops.Select(held => held with { Order = 1 })];
        if (turn?.Step is { Hop: { } message } step)
        {
            var isLost = step.What == HopEvent.Lost;
            Draw(message, isLost ? message.To : step.Actor, isLost ? HopStanding.Lost : HopStanding.Current);
        }

        // A message for a busy actor gets no picture of its own, so it travels in that of its sender.
        foreach (var queued in turn?.Sends.Where(sent => ProgramWords.IsInMailbox(sent, moment.Messages.After!)) ?? [])
        {
            Draw(queued, queued.To, HopStanding.Current);
        }

        return new ActorsFrame(actors, [.. hops.OrderBy(hop => hop.Id)], []);

        void Draw(Hop hop, ActorPlace receiver, HopStanding standing)
        {
            if (hop.From.Id != receiver.Id && actors.Count(actor => actor.Id == hop.From.Id || actor.Id == receiver.Id) == 2)
            {
                hops.Add(new(hop.Id, AddressOf(hop.From), AddressOf(receiver), hop.Message.Label, hop.Message.Text, standing, 0, []));
            }
        }

        static string AddressOf(ActorPlace place) => $"{place.Node}/{place.Id}";
    }

    /// <summary>The journal's answers to the writes so far, each of which names its event.</summary>
    private static FieldFrame[] StoredBy(ClusterMoment moment)
    {
        var hops = moment.Path().SelectMany(earlier => earlier.Messages.Steps).Select(step => step.Hop).OfType<Hop>()
            .DistinctBy(hop => hop.Id).ToList();
        var writes = hops.Where(hop => hop.Is(HopTraits.Write)).Select(hop => hop.Id).ToHashSet();
        var answers = hops.Where(hop => hop.From.Kind == PlaceKind.Journal && writes.Contains(hop.Cause));
        return [.. answers.Select(answer => new FieldFrame("", answer.Message.Label, "plain"))];
    }

    private void Add(ProgramPosition position, ActorsState state, ProgramTurn? turn, string? caption = null)
    {
        var moment = position.Moment;
        var setup = new JsonObject { ["name"] = ClusterSetup.Name, ["lesson"] = ProgramCourse.Name };
        if (position.Text != originals[position.File])
        {
            setup["edited"] = new JsonObject { ["file"] = position.File, ["text"] = position.Text };
        }

        // The page skips a picture whose saved run is that of the one before, so each gets a move of its own.
        var play = new PlayFrame(0, 0, moment.Name, 0, [moment.Name], new SavedFrame(setup, [[$"{++_count}"]], 0, null))
        {
            Lines = turn?.Step.Source is var (file, line) ? [new SourceLine(file, line)] : [],
        };
        var frame = new Frame(moment.Time, Array.ConvertAll(moment.Akka.Nodes, node => new NodeFrame(node.Name, node.Life)), [], [])
        {
            IsApplication = true,
            Scenarios = [new ScenarioFrame(ClusterSetup.Name, new Dictionary<string, int>(), "", "", HasLeaders: false, [], [])],
            Akka = moment.Akka with { Actors = ActorsOf(moment, state, turn), OwnLog = null, Program = null },
            Play = play,
        };
        var shot = new Shot(Source, frame, caption ?? turn?.Sentence ?? "");
        _last = (moment, shot);
        reel.Add(ShotWeight.Essential, () => shot);
    }
}
