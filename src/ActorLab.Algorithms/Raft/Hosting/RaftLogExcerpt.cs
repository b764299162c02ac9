using System.Text.Json.Nodes;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Entries of a server's log, for people.</summary>
internal static class RaftLogExcerpt
{
    private const int MostText = 200;

    public static readonly Excerpt Form = new("log", "Entries of a server's log.", RaftServer.RoleName, Read, Show);

    private static JsonObject Read(object state, long? from, int limit)
    {
        var (log, commit) = (((RaftState)state).Log, ((RaftState)state).CommitIndex);
        var first = Math.Max(from ?? log.LastIndex - limit + 1, log.SnapshotIndex + 1);
        var lines = new JsonArray();
        for (var index = first; index <= log.LastIndex && lines.Count < limit; index++)
        {
            lines.Add(new JsonObject
            {
                ["index"] = index,
                ["term"] = log[index].Term,
                ["command"] = SafeText.Shorten(Text(log[index].Command), MostText),
            });
        }

        return new JsonObject { ["first"] = log.SnapshotIndex + 1, ["last"] = log.LastIndex, ["commit"] = commit, ["lines"] = lines };
    }

    private static void Show(OutputWriter c, string node, JsonObject part)
    {
        var commit = (long)part["commit"]!;
        c.Table(
            [Column.Right("index"), Column.Right("term"), "committed", "command"],
            ((JsonArray)part["lines"]!).Select(line => new Cell[]
            {
                (long)line!["index"]!, (long)line["term"]!,
                (long)line["index"]! <= commit ? Cell.Good("yes") : Cell.Warn("not yet"), (string)line["command"]!,
            }));
        c.Line($"{node} has entries {part["first"]} to {part["last"]}; committed up to {commit}", Tone.Dim);
    }

    private static string Text(LogCommand command) => command switch
    {
        LogCommand.NoOp => "no-op of a new leader",
        LogCommand.OpenSession open => $"open a session for {open.Client}",
        LogCommand.Operation operation when SessionlessClient.IsClientId(operation.Session) =>
            $"{Text(operation.Command)}   ({operation.Client}, request {operation.Number})",
        LogCommand.Operation operation => $"{Text(operation.Command)}   (session {operation.Session}, request {operation.Number})",
        LogCommand.Configure { Voters: var voters, Learners: var learners } =>
            $"members {string.Join(", ", voters)}{(learners.IsEmpty ? "" : $"; learners {string.Join(", ", learners)}")}",
        _ => command.ToString(),
    };

    private static string Text(KvCommand command) => command switch
    {
        KvCommand.Put put => $"put {put.Key} {Quote(put.Value)}",
        KvCommand.Delete delete => $"delete {delete.Key}",
        KvCommand.Append append => $"append {append.Key} {Quote(append.Value)}",
        KvCommand.CompareAndSet cas => $"cas {cas.Key} {(cas.Expected is null ? "(none)" : Quote(cas.Expected))} {Quote(cas.Value)}",
        _ => command.ToString(),
    };

    private static string Quote(string value) => $"\"{SafeText.Shorten(value, 80)}\"";
}
