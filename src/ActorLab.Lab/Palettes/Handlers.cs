using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Lab;

/// <summary>Wrappers for the handlers of commands.</summary>
internal static class Handlers
{
    /// <summary>Turns a silent node into a command that failed.</summary>
    public static CommandHandler OrFailed(CommandHandler handler) => async (c, stopped) =>
    {
        try
        {
            await handler(c, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e)
        {
            throw new CommandFailed(e.Message);
        }
    };
}
