using System.Diagnostics;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Notes the failures of the user's streams, which end in silence unless somebody awaits their result. It names no type of Akka.Streams,
/// because the program may not have that package.
/// </summary>
/// <param name="log">Gets the failures.</param>
/// <param name="isUsers">Whether an assembly is of the user's own projects.</param>
public sealed class TracedStreams(ActLog log, Func<Assembly, bool> isUsers)
{
    /// <summary>The <see cref="Act.Actor"/> of its acts.</summary>
    public const string Name = "a stream";

    /// <summary>A stream that is restarted may fail in the same way for ever.</summary>
    private const int MaxAlike = 2;

    private readonly List<(object Graph, SourceLine Line)> _started = [];
    private readonly List<(Exception Thrown, string Text)> _failures = [];

    /// <summary>The stages of a stream are created, on the thread of the code that runs it.</summary>
    public void Starts(object graph)
    {
        if (FirstLineIn(new StackTrace(fNeedFileInfo: true)) is { } line)
        {
            RecentItems.Keep(_started, (graph, line));
        }
    }

    /// <param name="part">A stage's logic, or the interpreter of its stream.</param>
    /// <param name="thrown">It passes through all later stages, and is told once.</param>
    public void Fails(object part, Exception thrown)
    {
        var isEndOfSystem = thrown.GetType().Name.StartsWith("Abrupt", StringComparison.Ordinal);
        if (isEndOfSystem || _failures.Exists(one => one.Thrown == thrown))
        {
            return;
        }

        var graph = FieldOf(FieldOf(part, "GraphInterpreter") ?? part, "GraphAssembly");
        var start = _started.FindLast(one => ReferenceEquals(one.Graph, graph)).Line;
        var line = FirstLineIn(new StackTrace(thrown.GetBaseException(), fNeedFileInfo: true));
        var text = $"fails with {Exceptions.Describe(thrown)}";
        if ((start ?? line) is not null && _failures.Count(one => one.Text == text) < MaxAlike)
        {
            RecentItems.Keep(_failures, (thrown, text));
            log.Add(new Act(ActKind.End, text) { Actor = Name, Source = line, CalledFrom = start == line ? null : start });
        }
    }

    private static object? FieldOf(object owner, string type) =>
        ObjectText.FieldsOf(owner).Select(field => field.Value).FirstOrDefault(value => value?.GetType().Name == type);

    private SourceLine? FirstLineIn(StackTrace stack) => Caller.LinesIn(stack, isUsers).FirstOrDefault();
}
