using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>Picks the refusal that may be to blame for a failure, and names it.</summary>
internal static class RefusalCauses
{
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

    public static string WithCause(string sentence, AgentEvent refusal) =>
        $"{sentence} A refusal may have caused that. {AllowedEntries.Explain(refusal)}";
}
