using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Transactions as Jepsen writes them: <c>[[:append :x 1] [:r :y [2 3]] [:w :z 4]]</c>.</summary>
internal sealed class TxnWords : IWords
{
    public bool AreKeyed { get; set; }

    public object CommandOf(HistoryLine asked) => Parse(asked, default);

    public Answer AnswerOf(object command) => Answer.Ignored; // EndOf compares step by step.

    public object CommandAfter(object command, HistoryLine heard) => command;

    public (Outcome Outcome, object? Reply) EndOf(object command, HistoryLine heard) => heard.Type switch
    {
        "ok" => (Outcome.Ok, Parse(heard, (Txn)command)),
        "fail" => (Outcome.Failed, null),
        _ => (Outcome.Unknown, null),
    };

    /// <summary>A completion must repeat its invocation, apart from what was read.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Txn Parse(HistoryLine line, Txn? invoked)
    {
        if (line.Value is not Edn.Vector { Items: var items })
        {
            throw Wrong(line, $"a transaction is a list of steps such as [[:append :x 1] [:r :y nil]], not {Shown(line.Value)}");
        }

        if (invoked is not null && invoked.Steps.Count != items.Length)
        {
            throw Wrong(line, $"the transaction completes with {Counted.Of(items.Length, "step")}, but was invoked with {invoked.Steps.Count}");
        }

        var steps = new TxnStep[items.Length];
        for (var i = 0; i < steps.Length; i++)
        {
            var step = StepOf(line, items[i]);
            var asked = invoked?.Steps[i] ?? step;
            steps[i] = asked.Kind != step.Kind || asked.Key != step.Key || (step.Kind != TxnStepKind.Read && asked.Value != step.Value)
                ? throw Wrong(line, $"step {i + 1}, {Shown(items[i])}, differs from the step that was invoked")
                : step.Kind == TxnStepKind.Read ? step : asked;
        }

        return new Txn(new Seq<TxnStep>(steps));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static TxnStep StepOf(HistoryLine line, Edn step)
    {
        if (step is Edn.Vector { Items: [{ Text: "r" or "read" }, { Text: { } read }] })
        {
            return TxnStep.Read(read); // Elle takes the missing value for nil.
        }

        if (step is not Edn.Vector { Items: [var function, { Text: { } key }, var value] })
        {
            throw Wrong(line, $"a step is [function key value], not {Shown(step)}");
        }

        return function.Text switch
        {
            "r" or "read" when value is Edn.Vector list => TxnStep.ReadList(key, ElementsOf(line, list.Items)),
            "r" or "read" => TxnStep.Read(key, value is Edn.Nil ? null : Scalar(line, value)),
            "append" => TxnStep.Append(key, Scalar(line, value)),
            "w" or "write" => TxnStep.Write(key, Scalar(line, value)),
            _ => throw Wrong(line, $"the function of a step is r, w or append, not {Shown(function)}"),
        };
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Seq<string> ElementsOf(HistoryLine line, Edn[] items)
    {
        var elements = new string[items.Length];
        for (var i = 0; i < items.Length; i++)
        {
            elements[i] = items[i] is Edn.Atom atom ? atom.Value : Scalar(line, items[i]);
        }

        return new Seq<string>(elements);
    }

    private static string Scalar(HistoryLine line, Edn value) =>
        value is Edn.Atom or Edn.Whole ? value.Text! : throw Wrong(line, $"a value is a number, a string or a keyword, not {Shown(value)}");

    private static string Shown(Edn? value) => SafeText.Shorten(value?.Text ?? "nil", 60);

    private static FormatException Wrong(HistoryLine line, string what) => new($"Line {line.Line}: {what}.");
}
