using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The <see cref="FaultTable"/> as text.</summary>
public static class FaultHelp
{
    /// <summary>A line for each fault that the hosts of one command can strike, and one with those that strike only by name.</summary>
    public static string For(FaultHosts hosts)
    {
        var faults = FaultTable.Of(hosts).ToList();
        var onlyByName = faults.Where(fault => !HostLabel.Of(hosts).Any(label => fault.IsInAll(label.Host))).Select(fault => fault.Name);
        return string.Join('\n', faults.Select(fault => LineOf(fault, hosts))) + $"\nall leaves out {string.Join(", ", onlyByName)}.";
    }

    /// <summary>Such as <c>crash=2s</c>. A default that depends on the run is shown as <c>crash=TIME</c>.</summary>
    private static string UsageOf(Fault fault, FaultHosts hosts)
    {
        var rate = fault.DefaultRate(FaultPace.OfSimulator.Usual);
        var ignoresPace = rate != default && rate == fault.DefaultRate(FaultOptions.None);
        var isFixed = ignoresPace || (fault.Hosts & hosts).HasFlag(FaultHosts.SimulatedRoles);
        return fault.RateKind switch
        {
            RateKind.Probability => string.Create(CultureInfo.InvariantCulture, $"{fault.Name}={rate.Probability}"),
            RateKind.Time => $"{fault.Name}={(isFixed ? Durations.Format(rate.Time) : "TIME")}",
            _ => fault.Name,
        };
    }

    private static string LineOf(Fault fault, FaultHosts hosts)
    {
        var nodes = string.Join(" or ", HostLabel.Of(fault.Hosts & hosts).Select(host => host.Nodes));
        return $"  {UsageOf(fault, hosts)}  {fault.Help}{(fault.Hosts.HasFlag(hosts) ? "" : $" (for {nodes})")}";
    }
}
