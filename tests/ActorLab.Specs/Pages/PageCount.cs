using Xunit.Sdk;

namespace ActorLab.Specs.Pages;

/// <summary>Counts the commands of all pages of a run, and says at its end how many were typed, in the output that everybody sees.</summary>
public sealed class PageCount(IMessageSink sink) : IDisposable
{
    private readonly List<string?> _commands = [];

    /// <param name="whyLeft">For each command of a page why it was not typed; null if it was.</param>
    internal void Add(IEnumerable<string?> whyLeft) => _commands.AddRange(whyLeft);

    public void Dispose()
    {
        if (_commands.Count == 0)
        {
            return;
        }

        var left = _commands.OfType<string>().CountBy(why => why).Select(why => $"; left {why.Value} {why.Key}");
        sink.OnMessage(new DiagnosticMessage($"Commands of the pages: typed {_commands.Count(why => why is null)}{string.Concat(left)}."));
    }
}
