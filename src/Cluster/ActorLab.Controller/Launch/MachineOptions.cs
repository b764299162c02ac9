namespace ActorLab.Controller;

/// <summary>What <c>lab up</c> was asked to do with other machines.</summary>
/// <param name="Listen">The address at which machines join.</param>
/// <param name="Expected">How many machines join, not counting the console's.</param>
/// <param name="Spread">Whether nodes run on them.</param>
/// <param name="ConsoleOnly">Whether the console's machine gets no node.</param>
/// <param name="Codes">A folder that gets the codes; null to print them.</param>
public sealed record MachineOptions(string Listen, int Expected, bool Spread, bool ConsoleOnly, string? Codes)
{
    public IEnumerable<string> ToArguments() => new[]
    {
        $"--listen={Listen}", $"--machines={Expected}", Spread ? "--spread" : null, ConsoleOnly ? "--console-only" : null, Codes is null ? null : $"--codes={Codes}",
    }.OfType<string>();
}
