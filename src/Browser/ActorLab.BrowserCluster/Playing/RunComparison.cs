using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>What differs between two branches of a run, or between the runs of two builds.</summary>
public static class RunComparison
{
    public static JsonObject Of(ClusterMoment one, ClusterMoment other)
    {
        var (left, right) = (one.Path(), other.Path());
        var shared = left.Zip(right).TakeWhile(pair => pair.First == pair.Second).Count();
        var same = StepsOf(left.Skip(shared)).Zip(StepsOf(right.Skip(shared)))
            .TakeWhile(pair => pair.First.Text == pair.Second.Text).ToList();
        var fork = same.Count > 0 ? same[^1].First.At : left[Math.Max(0, shared - 1)].Time;
        return Comparison.Of(ClusterMoment.NameOf(fork), [SideOf(left), SideOf(right)], DifferencesOf(one, other), details: []);

        ComparedSide SideOf(List<ClusterMoment> path) => new(
            path[^1].Title,
            StepsOf(path.Skip(shared)).Skip(same.Count)
                .Select(step => new JsonObject { ["what"] = $"{ClusterMoment.ExactNameOf(step.At)} {step.Text}" }));
    }

    /// <summary>The checks, answers, nodes and actors that are not the same at two moments.</summary>
    public static List<Difference> DifferencesOf(ClusterMoment one, ClusterMoment other)
    {
        var (before, after) = (FactsOf(one), FactsOf(other));
        return
        [
            .. before.Keys.Union(after.Keys)
                .Select(name => new Difference(name, before.GetValueOrDefault(name, "none"), after.GetValueOrDefault(name, "none")))
                .Where(difference => difference.Before != difference.After),
        ];
    }

    private static IEnumerable<(long At, string Text)> StepsOf(IEnumerable<ClusterMoment> moments)
    {
        foreach (var moment in moments)
        {
            if (moment.Command is { } line)
            {
                yield return (moment.Time, Commands.CaptionOf(line));
            }

            foreach (var step in moment.Messages.Steps.Where(StepKinds.IsHalt))
            {
                yield return (step.At, HopWords.SentenceOf(step));
            }
        }
    }

    private static OrderedDictionary<string, string> FactsOf(ClusterMoment end)
    {
        var facts = new OrderedDictionary<string, string>();
        foreach (var verdict in end.Verdicts)
        {
            facts[verdict.Name] = verdict.ToFrame().Verdict;
        }

        foreach (var (index, asked) in end.Path().Where(moment => Commands.WordsOf(moment.Command ?? "") is ["request", ..]).Index())
        {
            var reply = end.EndedReply(asked.Reply!.Id)!;
            var cells = reply.Outputs.OfType<Output.Line>().SelectMany(line => line.Parts);
            facts[$"{index + 1}. {asked.Command}"] = reply.Failure?.Message ?? string.Concat(cells.Select(cell => cell.Text));
        }

        facts["requests"] = end.Requests.Summary ?? "none";
        facts["cut links"] = string.Join(", ", end.Faults.Cuts.Select(link => $"{link}").DefaultIfEmpty("none"));
        foreach (var node in end.Akka.Nodes)
        {
            facts[node.Name] = node.Life.ToWord();
        }

        foreach (var actor in end.Messages.After?.Actors.Values.Where(actor => actor is { Glimpse: not null, HasStopped: false }) ?? [])
        {
            facts[$"{actor.Place.Title()} on {actor.Place.Node}"] = actor.Glimpse!.Fields.Text;
        }

        return facts;
    }
}
