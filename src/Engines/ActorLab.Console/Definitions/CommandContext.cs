using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>
/// What a handler sees: its arguments, and where it writes. Output leaves while the handler still works.
/// </summary>
public sealed class CommandContext(
    Arguments arguments,
    Action<Output> write,
    Func<CancellationToken, ValueTask>? room = null)
    : OutputWriter(write)
{
    /// <summary>A command that judges calls it with the word for <see cref="Output.Exit.Verdict"/>.</summary>
    public Action<string> Conclude { get; init; } = _ => { };

    /// <summary>The arguments as they were typed, for a handler that has the command run elsewhere.</summary>
    public Call? Call { get; init; }

    public bool Has(string name) => arguments.Has(name);

    /// <summary>A text or a choice.</summary>
    public string Text(string name) => arguments.Get<string>(name);

    public string? TextOrNull(string name) => arguments.GetOrNull<string>(name);

    public long Integer(string name) => arguments.Get<long>(name);

    public long? IntegerOrNull(string name) => arguments.ValueOrNull<long>(name);

    public double Number(string name) => arguments.Get<double>(name);

    public double? NumberOrNull(string name) => arguments.ValueOrNull<double>(name);

    public TimeSpan Duration(string name) => arguments.Get<TimeSpan>(name);

    public TimeSpan? DurationOrNull(string name) => arguments.ValueOrNull<TimeSpan>(name);

    /// <summary>Whether a flag was given.</summary>
    public bool Flag(string name) => arguments.Flag(name);

    /// <summary>The name of a node that this lab has.</summary>
    public string Node(string name) => arguments.Get<string>(name);

    public string? NodeOrNull(string name) => arguments.GetOrNull<string>(name);

    /// <summary>Names of nodes that this lab has, each once, as given.</summary>
    public IReadOnlyList<string> Nodes(string name) => arguments.Get<List<string>>(name);

    /// <summary>The same arguments, with output that goes elsewhere.</summary>
    public CommandContext WritingTo(Action<Output> other) => new(arguments, other) { Call = Call };

    public void Repeat(Output output) => Write(output);

    /// <summary>What is being done now; a terminal shows only the last one, and only until something else comes.</summary>
    public void Progress(string text) => Write(new Output.Progress(text));

    /// <summary>A JSON object for machines.</summary>
    public void Data(JsonObject json) => Write(new Output.Data((JsonObject)json.DeepClone()));

    /// <summary>Anything that serialises to a JSON object, in camel case.</summary>
    public void Data(object value) => Write(new Output.Data(
        JsonSerializer.SerializeToNode(value, OutputJson.Options) as JsonObject
        ?? throw new ArgumentException($"{value.GetType().Name} does not serialise to a JSON object.")));

    /// <summary>
    /// Waits until the client took most of what was written. A handler that writes thousands of events awaits this now
    /// and then; one that does not is failed when the client falls too far behind.
    /// </summary>
    public ValueTask Room(CancellationToken stopped) => room?.Invoke(stopped) ?? ValueTask.CompletedTask;
}
