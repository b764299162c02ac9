using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>Asks for one run without faults that tries all guesses of the agents. The answer is a <see cref="Survey"/>.</summary>
/// <param name="Orders">For each program, by its path.</param>
/// <param name="LeftOut">The guesses that earlier runs have ruled out, which are not sent again.</param>
internal sealed record SurveyJob(Dictionary<string, GuessOrder> Orders, Tried[] LeftOut) : Job;

/// <summary>A guess, and how the nodes of its program took it.</summary>
/// <param name="Program">Its path.</param>
/// <param name="Guess">It becomes an operation unless it has a <see cref="Guess.WhyNot"/>.</param>
internal sealed record Tried(string Program, Guess Guess)
{
    /// <summary>Each status, or class of an answer, once.</summary>
    public string[] Answers { get; init; } = [];

    /// <summary>What a judge said that this route broke with no fault; null if it broke none.</summary>
    public string? Breaks { get; init; }

    public bool IsKept() => Guess.WhyNot is null;

    public Tried LeftOut(string why) => this with { Guess = Guess with { WhyNot = why } };
}

/// <summary>What came of a <see cref="SurveyJob"/>.</summary>
/// <param name="Guesses">All that were found.</param>
/// <param name="Hosts">The addresses that the application has tried in vain.</param>
internal sealed record Survey(Tried[] Guesses, string[] Hosts)
{
    /// <summary>Why the application does not start, or does not keep running by itself; null if it does.</summary>
    public string? Trouble { get; init; }

    /// <summary>Whether Cluster Bootstrap was to form the cluster.</summary>
    public bool Bootstraps { get; init; }

    /// <summary>If a guess has cut the run short: that one, and all others that are ruled out so far. Otherwise null.</summary>
    public Tried[]? LeftOut { get; init; }
}
