namespace ActorLab.Agent;

public abstract partial class ClusterApp
{
    /// <summary>By their first two words.</summary>
    private readonly Dictionary<string, DescribedCommand> _commands = [];

    /// <summary>Adds a command to the console of <c>lab up</c> and of the playground. It also takes a node and a time limit.</summary>
    /// <param name="example">A line to type, such as <c>shop order ann 2</c>. Its first two words name the command.</param>
    /// <param name="summary">One sentence for <c>help</c>.</param>
    /// <param name="run">Gets the key and the number that were typed. Its result is printed as JSON.</param>
    protected DescribedCommand ConsoleCommand<TReply>(string example, string summary, Func<AppNode, string, long, Task<TReply>> run)
    {
        if (example.Split(' ') is not [var palette, var name, ..] || _commands.ContainsKey($"{palette} {name}"))
        {
            throw new ArgumentException($"\"{example}\" must begin with two words that no other command has, such as \"shop order\".");
        }

        return _commands[$"{palette} {name}"] =
            new DescribedCommand(new(palette, name, example, summary), async (node, order) => await run(node, order.Key, order.Value));
    }
}
