using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The switches of <c>lab up</c> that concern other machines.</summary>
internal static class MachineSwitches
{
    private static readonly Option<string> ListenSwitch = Switches.Text("--listen", "Let other machines join at this address, and print the line to type there", "ADDRESS", "");
    private static readonly Option<int?> ExpectedSwitch = Switches.NumberIfGiven("--machines", "How many other machines join (default: one, or those that joined before)", 1, MachineRoster.MaxMachines);
    private static readonly Option<bool> SpreadSwitch = Switches.Flag("--spread", "Wait for those machines, and place the nodes evenly on them and this one");
    private static readonly Option<bool> ConsoleOnlySwitch = Switches.Flag("--console-only", "With --spread: place no node on this machine");
    private static readonly Option<string> CodesSwitch = Switches.Text("--codes", "Write the join codes to 1.code, 2.code, ... in this folder instead of printing them", "DIR", "");

    public static IEnumerable<Option> All => [ListenSwitch, ExpectedSwitch, SpreadSwitch, ConsoleOnlySwitch, CodesSwitch];

    /// <returns>Null for a lab on one machine.</returns>
    /// <exception cref="BadInput">A switch lacks another one, or this machine lacks the address.</exception>
    public static MachineOptions? Read(ParseResult parsed, string data)
    {
        if (All.FirstOrDefault(parsed.IsGiven) is not { } first)
        {
            return null;
        }

        var (spread, consoleOnly) = (parsed.GetRequiredValue(SpreadSwitch), parsed.GetRequiredValue(ConsoleOnlySwitch));
        if (consoleOnly && !spread)
        {
            throw new BadInput("--console-only needs --spread, which places the nodes on other machines.");
        }

        var roster = MachineRoster.Read(data);
        var listen = (parsed.GetRequiredValue(ListenSwitch) is { Length: > 0 } given ? given : spread ? roster.Listen : null)
            ?? throw new BadInput($"{first.Name} needs --listen ADDRESS, the address at which other machines reach this one.");
        return new MachineOptions(
            $"{MachineNetwork.OwnAddress(listen)}", parsed.GetValue(ExpectedSwitch) ?? Math.Max(1, roster.Machines.Count), spread, consoleOnly,
            parsed.GetRequiredValue(CodesSwitch) is { Length: > 0 } codes ? Path.GetFullPath(codes) : null);
    }
}
