using ActorLab.Seeded;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>
/// Notes where the user's code chooses its seed nodes, its downing, its journal and its queries. A mistake there has no line among the
/// steps that fail, because it is made long before them.
/// </summary>
internal sealed class TracedSetUp(ActLog log)
{
    private const string Clustering = "WithClustering", Adds = "AddHocon", Parses = "ParseString";

    private static readonly (SetUpTopic Topic, string Path)[] Settings =
    [
        (SetUpTopic.Seeds, "akka.cluster.seed-nodes"),
        (SetUpTopic.Downing, "akka.cluster.auto-down-unreachable-after"),
        (SetUpTopic.Downing, "akka.cluster.downing-provider-class"),
        (SetUpTopic.Downing, "akka.cluster.split-brain-resolver.active-strategy"),
        (SetUpTopic.Journal, "akka.persistence.journal.plugin"),
    ];

    private readonly HashSet<(SourceLine, string)> _noted = [];

    public static bool IsProbed(Callee callee) => callee.Namespace.Split('.') is ["Akka", ..] && IsOfSetUp(callee.Name);

    /// <returns>Null unless the code is about to make such a call.</returns>
    public ProbeFollower? Reaches(ProbeSite site)
    {
        var name = site.Callee.Split('<')[0].Split('.')[^1];
        if (site is not { Kind: ProbeKind.Call, Use: TaskUse.NoTask } || !IsOfSetUp(name))
        {
            return null;
        }

        return new(values => Calls(site, name, values), result => NoteSettings(site, result));
    }

    private static bool IsOfSetUp(string name) => name is Clustering or Adds or Parses || ChoosesJournal(name) || OpensQuery(name);

    private static bool ChoosesJournal(string name) => name.StartsWith("With", StringComparison.Ordinal)
        && (name.EndsWith("Journal", StringComparison.Ordinal) || name.EndsWith("Persistence", StringComparison.Ordinal));

    private static bool OpensQuery(string name) => name.Replace("Current", "") is "EventsByTag" or "EventsByPersistenceId" or "AllEvents";

    private void Calls(ProbeSite site, string name, object?[] values)
    {
        NoteSettings(site, values);
        if (ChoosesJournal(name))
        {
            Note(site, SetUpTopic.Journal, $"chooses its journal with {name}");
        }
        else if (OpensQuery(name))
        {
            var subject = values.OfType<string>().FirstOrDefault();
            Note(site, SetUpTopic.Query, $"reads the journal with {name}{(subject is null ? "" : $" of {ObjectText.Of(subject)}")}");
        }
        else if (name == Clustering && values[^1]?.GetType().GetProperty("SeedNodes")?.GetValue(values[^1]) is string[] seeds)
        {
            Note(site, SetUpTopic.Seeds, $"sets SeedNodes = [{string.Join(", ", seeds)}]");
        }
    }

    private void NoteSettings(ProbeSite site, object?[] values)
    {
        foreach (var config in values.OfType<Config>())
        {
            foreach (var (topic, path) in Settings.Where(setting => config.HasPath(setting.Path)))
            {
                Note(site, topic, $"sets {path} = {config.GetValue(path)}");
            }
        }
    }

    private void Note(ProbeSite site, SetUpTopic topic, string clause)
    {
        if (_noted.Add((site.Line, clause)))
        {
            log.Add(new Act(ActKind.SetUp, clause) { Topic = topic, Method = site.Method, Source = site.Line });
        }
    }
}
