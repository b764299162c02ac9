using System.Globalization;

namespace ActorLab.Seeded;

/// <summary>
/// Carries a probe to its listener. A rewritten assembly can only call .NET, so a probe is a call of <c>AppContext.GetData</c> or
/// <c>SetData</c> with a name that says where it is.
/// </summary>
internal static class Probes
{
    private const char Mark = '\u001e';

    /// <param name="method">Empty for the start of a method of the user's.</param>
    /// <param name="line">Null for the start of a library's method.</param>
    public static string NameOf(string method, SourceLine? line) =>
        line is null ? $"{Mark}{method}" : string.Create(CultureInfo.InvariantCulture, $"{Mark}{method}{Mark}{line.Line}{Mark}{line.File}");

    public static bool IsOne(string? name) => name is [Mark, ..];

    /// <returns>Not null if the probed method should stop in the debugger.</returns>
    public static object? Hear(string name, object?[]? arguments)
    {
        if (World.Current.Process is not { ProbeListener: { } listener, IsDead: false })
        {
            return null;
        }

        using var outside = new HookSwitch.Off();
        if (name.Split(Mark) is not [_, var method, var number, var file])
        {
            listener.Enters(name[1..], arguments!);
            return null;
        }

        var line = new SourceLine(file, int.Parse(number, CultureInfo.InvariantCulture));
        if (method.Length == 0)
        {
            return listener.Enters(line) ? name : null;
        }

        listener.Calls(method, line);
        return null;
    }
}
