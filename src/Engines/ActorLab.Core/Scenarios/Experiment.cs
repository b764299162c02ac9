namespace ActorLab.Core;

/// <summary>A measurement that comes with an algorithm. <c>lab experiment NAME</c> runs it.</summary>
/// <param name="Name">Lowercase letters, digits and hyphens.</param>
/// <param name="Question">The question that it answers, used as its help text and the heading of its page.</param>
/// <param name="Parameters">Each becomes an option, such as <c>--runs 500</c>.</param>
/// <param name="Run">
/// Measures, and writes lines and tables for the terminal and the page. It returns the figures that <c>--json</c> prints. Ctrl-C cancels
/// the token.
/// </param>
public sealed record Experiment(
    string Name, string Question, Seq<ScenarioParameter> Parameters, Func<ScenarioArguments, OutputWriter, CancellationToken, object> Run);
