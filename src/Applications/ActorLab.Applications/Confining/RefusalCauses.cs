using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>Picks the refusal that may be to blame for a failure, and names it.</summary>
internal static class RefusalCauses
{
    private const int MaxOthers = 3;

    /// <summary>Programs do without these: OpenTelemetry, Seq, Zipkin, Jaeger and Loki.</summary>
    private static readonly string[] TelemetryPorts = [":4317", ":4318", ":5341", ":9411", ":14268", ":3100"];

    public static bool IsTelemetry(string address) => TelemetryPorts.Any(port => address.EndsWith(port, StringComparison.Ordinal));

    /// <summary>The first of the refusals that may have caused a failure; null if there is none.</summary>
    /// <remarks>If the folder of its file was refused later, it names that folder, because allowing the file would not be enough.</remarks>
    public static AgentEvent? FirstOf(IReadOnlyList<AgentEvent> refusals)
    {
        var first = refusals.Where(one => !IsTelemetry(one.Subject)).MinBy(one => one.At);
        var folder = Path.GetDirectoryName(first?.Subject);
        return refusals.Any(one => one.Subject == folder) ? first! with { Subject = folder! } : first;
    }

    /// <summary>The program may have coped with its first refusal, so the sentence also has the switches for a few others.</summary>
    /// <param name="sentence">What has failed.</param>
    /// <param name="refusals">All, of which <see cref="FirstOf"/> finds one.</param>
    public static string WithCause(string sentence, IReadOnlyList<AgentEvent> refusals)
    {
        var first = FirstOf(refusals)!;
        var others = refusals.Where(one => one.Text != nameof(Reach.Signal) && !IsTelemetry(one.Subject))
            .Where(one => one.Subject != first.Subject && Path.GetDirectoryName(one.Subject) != first.Subject)
            .Take(MaxOthers).Select(one => AllowedEntries.SwitchFor(one.Subject)).ToList();
        var more = others.Count == 0 ? "" : $" and, for the other refusals, {string.Join(' ', others)}";
        return $"{sentence} A refusal may have caused that. {AllowedEntries.Explain(first)}{more}";
    }
}
