using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The <see cref="FaultTable"/> as text.</summary>
internal static class FaultHelp
{
    /// <summary>A line for each fault that the hosts of one command can strike.</summary>
    public static string For(FaultHosts hosts) => string.Join('\n', FaultTable.Of(hosts).Select(fault => LineOf(fault, hosts)));

    /// <summary>Such as <c>crash=2s</c>. A default that depends on the run is shown as <c>crash=TIME</c>.</summary>
    public static string UsageOf(Fault fault, FaultHosts hosts)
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
