using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Agent;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Knows where the reader's code has thrown. A browser's stack traces have no lines, so the compiler marks each statement in
/// <see cref="CodeGuard.Statement"/>, and this reads that mark when an exception is first thrown.
/// </summary>
public static class ThrowSites
{
    private static readonly ConditionalWeakTable<Exception, ThrowSite> Known = [];

    static ThrowSites() => AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => Notice(thrown.Exception);

    /// <summary>Null while no run is recorded.</summary>
    public static Func<Assembly, bool>? IsOfProgram { get; set; }

    public static ThrowSite? Of(Exception thrown) => Known.TryGetValue(thrown, out var site) ? site : null;

    private static void Notice(Exception thrown)
    {
        if (!CodeGuard.HasRunInStep || thrown is CodeHalted || IsOfProgram is not { } isOfProgram || Of(thrown) is not null
            || ThrowSite.In(new StackTrace(), isOfProgram) is not { } site)
        {
            return;
        }

        var line = CodeGuard.Statement?.Split(' ', 2) is [var number, var file]
            ? new CodeLine(file, int.Parse(number, CultureInfo.InvariantCulture))
            : null;
        Known.Add(thrown, site with { Line = line });
        MessageHooks.Recorder?.IsThrowing(thrown);
    }
}
