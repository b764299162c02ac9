using System.CommandLine;
using System.CommandLine.Parsing;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Looks algorithms up by their <see cref="Algorithm.Aliases"/>. A real name always wins.</summary>
internal static class Aliases
{
    /// <summary>The name that nodes use; any other name is returned unchanged.</summary>
    public static string Scenario(string name) => AlgorithmIndex.Known.ScenarioName(name);

    public static IReadOnlyList<string> Of(string scenario) =>
        [.. AlgorithmIndex.Known.All.Where(one => one.OnCluster is [var first, ..] && first.Name == scenario)
            .SelectMany(one => one.Aliases)];

    /// <summary>A scenario, its mutant or its command, as help shows it.</summary>
    public static string FullName(string text) => FullNames.Of(text, Of(FullNames.FirstWord(text)));

    /// <summary>The line that says which algorithm a command line means by <c>paxos</c>; null if it does not have that name.</summary>
    public static string? WhichPaxos(string command, ParseResult parsed)
    {
        var typed = parsed.CommandResult.Children.Where(child => child is ArgumentResult or OptionResult { Option.Name: "--run" })
            .SelectMany(child => child.Tokens).SelectMany(token => token.Value.Split(','))
            .FirstOrDefault(name => name.Split(':').Contains("paxos"));
        if (typed is null || command is not ("up" or "test" or "check" or "simulate" or "mutants" or "learn"))
        {
            return null;
        }

        var (meant, other) = typed == "paxos" && command is ("up" or "test")
            ? (FullNames.MultiPaxos, FullNames.SingleDecreePaxos)
            : (FullNames.SingleDecreePaxos, FullNames.MultiPaxos);
        return AlgorithmIndex.Known.WithAlias(meant) is null ? null : $"Here paxos means {meant}, not {other}.";
    }
}
