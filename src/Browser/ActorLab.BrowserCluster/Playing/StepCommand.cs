using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary><c>message step</c>. Time passes during this one command, so the run takes it itself.</summary>
internal static class StepCommand
{
    public static string LineOf(int steps) => steps == 1 ? "message step" : $"message step {steps}";

    /// <returns>How many steps a line asks for; null for any other command.</returns>
    public static int? StepsIn(string line) => Commands.WordsOf(line) is ["message", "step", .. var rest]
        ? int.TryParse(rest.LastOrDefault()?.Split('=')[^1], out var count) ? count : 1
        : null;
}
