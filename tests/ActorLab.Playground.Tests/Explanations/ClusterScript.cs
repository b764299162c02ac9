using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Tests.Playground;

/// <summary>A line for the page's console, and the second at which it is typed.</summary>
internal sealed record TypedLine(double At, string Line);

/// <param name="Transcript">With their times: commands, their output, events, and each sentence or verdict when it appears.</param>
/// <param name="Score">Of the explanations.</param>
internal sealed record PlayedScript(string Transcript, TruthScore Score);

/// <summary>What a reader does in the page. The settings are added to the bank's own.</summary>
internal sealed record ClusterScript(int Nodes, string Settings, int Seconds, params TypedLine[] Lines)
{
    public int Seed { get; init; } = 1;

    public override string ToString() => System.Text.Json.JsonSerializer.Serialize(this);

    /// <summary>Only for the <see cref="PageProcess"/>.</summary>
    public PlayedScript Play()
    {
        var setup = new ClusterSetup(Seed, Nodes, Accounts: 30, Rate: 4, $"{BankSources.Files[BankSources.Settings]}\n{Settings}");
        var run = new BrowserCluster.ClusterRun(setup, new BrowserPrograms.PrecompiledBank(), _ => { }, recordsMessages: false);
        var truth = new TruthCheck(run.Leases);
        var transcript = new List<string>();
        var waiting = new Queue<TypedLine>(Lines);
        while (run.Now.Time < Seconds * 1e6 && run.Now.Ending is null)
        {
            var before = run.Now;
            if (waiting.TryPeek(out var typed) && typed.At * 1e6 <= before.Time)
            {
                Type(waiting.Dequeue().Line);
            }
            else
            {
                run.Next();
            }

            if (run.Now != before)
            {
                truth.Look(run.Now);
                Note(run.Now.Answered.SelectMany(reply => reply.Outputs).Select(output => $"answers: {TextOf(output)}"));
                Note(run.Now.News.Select(told => $"event: {told.Text}").Concat(TextsOf(run.Now).Except(TextsOf(before))));
            }
        }

        return new PlayedScript(string.Join('\n', transcript.Append(run.Now.Ending ?? "")), truth.Score);

        void Note(IEnumerable<string> lines) => transcript.AddRange(lines.Select(line => $"{run.Now.Name} {line}"));

        void Type(string line)
        {
            Note([$"types: {line}"]);
            try
            {
                Note(run.Obey(line).Outputs.Select(output => $"prints: {TextOf(output)}"));
                Note(run.Now.Marks.Select(mark => mark.Value).Where(mark => mark.Kind == "fault" && mark.At == run.Now.Number)
                    .Select(mark => $"marks: {mark.Text}"));
            }
            catch (Exception refusal) when (refusal is BadInput or CommandFailed)
            {
                Note([$"refused: {refusal.Message}"]);
            }
        }
    }

    public static string TextOf(Output output) => (output as Output.Line)?.Text ?? OutputJson.Write(output).ToJsonString();

    private static IEnumerable<string> TextsOf(ClusterMoment moment) => moment.Akka.Explanation
        .Select(sentence => $"says: {sentence.Text}").Concat(moment.Verdicts.Select(verdict => $"{verdict.Name}: {verdict.Verdict}"));
}
