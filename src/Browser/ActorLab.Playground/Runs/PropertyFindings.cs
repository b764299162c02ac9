using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>The findings that watched and steered runs have in common.</summary>
internal static class PropertyFindings
{
    /// <summary>The same finding, after the headline that names a false premise, if there is one.</summary>
    public static RunFinding Under(this RunFinding finding, string? headline) =>
        headline is null ? finding : finding with { Sentence = $"{headline} {finding.Sentence}", Headline = headline };

    public static RunFinding Held(this Property property, string sentence = "It has held after every step so far.") =>
        RunFinding.Of(property, VerdictKind.Holds, sentence);

    public static RunFinding NotJudged(this Property property, string why) => RunFinding.Of(property, VerdictKind.NotJudged, why);

    public static RunFinding Broken(this Property property, string sentence) => RunFinding.Of(property, VerdictKind.Violated, sentence);

    public static RunFinding WithoutEvidence(this Property property) =>
        property.NotJudged($"It has nothing to check yet: there has been no {property.TestedBy?.Noun ?? "step"}.");

    public static RunFinding Outside(this Property property, Assumption assumption) =>
        RunFinding.Of(property, VerdictKind.Undecided, $"The algorithm assumes what is no longer true: {assumption.Claim}");

    public static RunFinding Failure(string sentence) =>
        new("The code", Basis.Turns, VerdictKind.Violated, sentence) { Claim = "No turn throws, or fails an assertion." };

    /// <summary>A role may assert what its links promise. Once they have broken that promise, its failure proves no mistake.</summary>
    public static RunFinding Failure(string sentence, Scenario scenario, FaultsSoFar faults) =>
        faults.RepeatedMessages && scenario is { Network: { FifoPerLink: true, Duplicating: false }, Faults.Duplicates: 0 }
            ? Failure($"A message was repeated, and it assumes that none is. {sentence}") with { Verdict = VerdictKind.Undecided }
            : Failure(sentence);
}
