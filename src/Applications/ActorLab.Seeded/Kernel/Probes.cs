namespace ActorLab.Seeded;

/// <summary>
/// Carries a probe to its listener. A rewritten assembly can only call .NET, so a probe is a call of <c>AppContext.GetData</c> or
/// <c>SetData</c> with a name that says where it is.
/// </summary>
internal static class Probes
{
    /// <summary>The names under which a <see cref="ProbeFollower"/> is set, in an array with its values.</summary>
    public const string Values = "\u001e values", Result = "\u001e result";

    private const char Mark = '\u001e';

    /// <summary>That of the running process; null unless it is traced.</summary>
    public static IProbeListener? Listener => World.Current.Process is { IsDead: false } process ? process.ProbeListener : null;

    /// <summary>For the start of a library's method.</summary>
    public static string NameOf(string method) => $"{Mark}{method}";

    /// <summary>For the return of a library's method.</summary>
    public static string NameOfExit(string method) => $"{Mark}{Mark}{method}";

    public static string NameOf(ProbeSite site) => $"{Mark}{site}";

    public static bool IsOne(string? name) => name is [Mark, ..];

    /// <summary>The user's code has reached a <see cref="ProbeSite"/>.</summary>
    /// <returns>A <see cref="ProbeFollower"/>, null for none, or a string if the method should stop in the debugger.</returns>
    public static object? Reach(string name)
    {
        if (Listener is not { } listener)
        {
            return null;
        }

        using var outside = new HookSwitch.Off();
        var site = ProbeSite.Parse(name[1..]);
        return site.Kind == ProbeKind.Entry && listener.Enters(site.Line) ? name : listener.Reaches(site);
    }

    /// <inheritdoc cref="IProbeListener.Throws"/>
    public static void Throws(Exception thrown)
    {
        if (Listener is { } listener)
        {
            using var outside = new HookSwitch.Off();
            listener.Throws(thrown);
        }
    }

    /// <summary>A library's method has begun or returns, or the user's code has collected the values for a follower.</summary>
    public static void Hear(string name, object?[] values)
    {
        if (Listener is not { } listener)
        {
            return;
        }

        using var outside = new HookSwitch.Off();
        switch (name)
        {
            case Values:
                (values[0] as ProbeFollower)?.Hears(values[1..]);
                break;
            case Result:
                (values[0] as ProbeFollower)?.Returns?.Invoke(values[1..]);
                break;
            case [Mark, Mark, .. var method]:
                listener.Leaves(method, values);
                break;
            default:
                listener.Enters(name[1..], values);
                break;
        }
    }
}
