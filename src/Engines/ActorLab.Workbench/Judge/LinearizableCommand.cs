using System.CommandLine;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using static ActorLab.Workbench.JudgeCommand;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab judge linearizable</c>.</summary>
internal static class LinearizableCommand
{
    private static readonly Option<string> Model = Switches.Text(
        "--model", $"The model to check it against: {string.Join(", ", HistoryFile.Descriptions.Select(model => model.Name))}", "NAME",
        "none");

    private static readonly Option<string> Initial = Switches.Text("--initial", "What a register holds at the start", "VALUE", "nil");

    public static Command Build()
    {
        var command = new Command(
            "linearizable",
            "Whether a history is linearizable: "
                + "whether each operation can have taken effect at one moment between its call and its return.\n"
            + "Models:\n" + string.Join("\n", HistoryFile.Descriptions.Select(model => $"  {model.Name,-13} {model.Summary}"))
            + "\nExit code: 0 linearizable, 1 not, 2 bad input, 3 not decided: nothing to check, or a limit was reached.")
        {
            JudgeCommand.Path, Model, Initial, Format, Keyed, TimeLimit, Html, Json,
        };
        command.SetAction(Run);
        return command;
    }

    /// <summary>Shows a verdict, and returns its exit code.</summary>
    internal static int Show(Judgement judged, string? html, bool json, IRenderer renderer)
    {
        new JudgeView(renderer).Show(judged);
        if (html is not null)
        {
            renderer.Show(Save(HistoryPage.Of(judged), html));
        }

        if (json)
        {
            JudgeView.End(judged);
        }

        return judged.Verdict.ToExitCode();
    }

    /// <summary>Tries the value that the stray operation found as the initial one.</summary>
    internal static string? HintOf(History history, string modelName, LinearizabilityResult result)
    {
        var model = HistoryFile.ModelNamed(modelName);
        if (!Histories.IsRegister(model) || result.Culprit is not { Broken: { } broken } culprit)
        {
            return null;
        }

        var found = history.Operations[broken.Operation] switch
        {
            { Reply: ObjectReply.Value read } => read.Text,
            { Command: ObjectCommand.CompareAndSet cas } => cas.Expected,
            _ => null,
        } ?? "nil";
        var again = LinearizabilityChecker.Check(
            new History([.. history.Operations.Where(operation => model.ObjectOf(operation) == culprit.Object)]),
            HistoryFile.ModelNamed(modelName, found), new LinearizabilityOptions { TimeLimit = TimeSpan.FromSeconds(1) });
        return again.Verdict == VerdictKind.Holds ? JudgeCommand.InitialHint(found) : null;
    }

    private static int Run(ParseResult parsed)
    {
        var name = parsed.GetRequiredValue(Model);
        if (name == "none")
        {
            throw new BadInput(
                $"lab judge linearizable needs --model: {string.Join(", ", HistoryFile.Descriptions.Select(known => known.Name))}.");
        }

        var model = HistoryFile.ModelNamed(name, parsed.GetRequiredValue(Initial));
        var (limit, html, path) = (TimeLimitOf(parsed), PageOf(parsed, Html), parsed.GetRequiredValue(JudgeCommand.Path));
        FirstCollection.PostponeFor(path);
        var history = HistoryFile.LoadWithLines(path, name, parsed.GetRequiredValue(Format), parsed.GetRequiredValue(Keyed));
        using var signals = new StopSignals();

        // Other models keep whole states, which the memory limit does not count: several keys at once could exhaust the machine.
        var threads = model is ValueModel ? Environment.ProcessorCount : 1;
        var options = new LinearizabilityOptions { TimeLimit = limit, Threads = threads, Cancellation = signals.Token };
        var result = BadInputs.From(
            () => LinearizabilityChecker.Check(history.History, model, options), error => error is ArgumentException);
        return Show(
            new Judgement(history, model, result, CommandOf(parsed)) { Hint = HintOf(history.History, name, result) }, html,
            parsed.GetRequiredValue(Json),
            Renderers.For(PbmIo.OfProcess(), json: false));
    }
}
