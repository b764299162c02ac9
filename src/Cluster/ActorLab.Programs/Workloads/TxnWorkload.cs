using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary><c>txn-list-append</c> and <c>txn-rw-register</c>: half of the steps read, and half write a new value.</summary>
public sealed class TxnWorkload(WorkloadOptions options, TxnStepKind writes) : ProgramWorkload(options)
{
    /// <summary>Only the stricter judge searches, and the verdict does not wait long for that.</summary>
    private static readonly TimeSpan TimeToSearch = TimeSpan.FromSeconds(1.5), TimeForFirst = TimeSpan.FromSeconds(0.7);

    private readonly KeyPool _keys = new(options);

    private readonly AnswerField _steps = new(
        "txn", writes == TxnStepKind.Append ? "[[\"r\",1,[8]],[\"append\",1,6]]" : "[[\"r\",1,8],[\"w\",1,6]]");

    private readonly Seq<AskedLevel> _levels =
    [
        .. options.ConsistencyModels
            .SelectMany(names => names.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .DefaultIfEmpty("").Select(AskedLevel.Named).Distinct(),
    ];

    public override string Promise => $"The transactions satisfy {string.Join(" and ", _levels)}.";

    public override Claim Claim => new("Isolation", (history, stopped) => _levels
        .Select(level => Examine(level, history, stopped))
        .MaxBy(one => one.Verdict.Kind));

    public override Seq<Claim> Stricter =>
    [
        new(OwnWrites.Name, (history, _) => OwnWrites.Examine(history)),
        .. writes == TxnStepKind.Write ? [new("No Write Cycles", FindWriteCycles)] : Seq<Claim>.Empty,
        new("Some Version Order", (history, stopped) => _levels.Select(level => level.Weaker).Distinct()
            .Select(level => Examine(level, history, usual => usual with { TimeLimit = TimeToSearch }, stopped))
            .MaxBy(one => one.Verdict.Kind == VerdictKind.Violated)),
    ];

    public static string NameOf(TxnStepKind kind) => kind switch { TxnStepKind.Read => "r", TxnStepKind.Write => "w", _ => "append" };

    public override string FunctionOf(object command) => "txn";

    protected override bool ReplacesClients => false;

    protected override Call Draw(Address client, Random dice)
    {
        var (steps, request) = (new TxnStep[dice.Next(Options.MaxTxnLength) + 1], new JsonArray());
        for (var i = 0; i < steps.Length; i++)
        {
            var (key, value) = _keys.NextStep(dice);
            var kind = value is null ? TxnStepKind.Read : writes;
            steps[i] = new(kind, key.ToString(CultureInfo.InvariantCulture), value?.ToString(CultureInfo.InvariantCulture), default);
            request.Add(new JsonArray(NameOf(kind), key, value));
        }

        var txn = new Txn([.. steps]);
        return Ask(client, txn, new() { ["type"] = "txn", ["txn"] = request }, _steps, done =>
        {
            done.Tuple(steps.Length, $"a list of the {Counted.Of(steps.Length, "step")} of the request");
            return new(Outcome.Ok, new Txn([.. done.EnumerateArray().Select((step, i) => Read(txn.Steps[i], step))]));
        });
    }

    private static Examined Examine(
        IsolationLevel level, History history, Func<IsolationOptions, IsolationOptions> adjust, CancellationToken stopped) =>
        new IsolationJudge(new HistoryGuarantee.Isolated(level))
            .Examine(history, usual => adjust(usual with { SkipsOtherLevels = true, Cancellation = stopped }), TimeForFirst);

    /// <summary>As Elle judges when Maelstrom calls it.</summary>
    private static Examined Examine(AskedLevel level, History history, CancellationToken stopped)
    {
        var strong = Infer(level.Stronger);
        if (level.Weaker == level.Stronger || strong.Verdict.Kind != VerdictKind.Violated)
        {
            return strong;
        }

        var weak = Infer(level.Weaker);
        var doubt = $"{level.Weaker} holds and {level.Stronger} does not. The lab cannot check {level}, which lies between them.";
        return weak.Verdict.Kind == VerdictKind.Holds
            ? weak with { Verdict = weak.Verdict with { Kind = VerdictKind.Undecided, Sentence = doubt } }
            : weak;

        Examined Infer(IsolationLevel known) =>
            Examine(known, history, usual => usual with { OnlyInfers = true, Overwrites = Overwrites.OfFirstRead }, stopped);
    }

    private static Examined FindWriteCycles(History history, CancellationToken stopped) => Examine(
        IsolationLevel.ReadUncommitted, history, usual => usual with { OnlyInfers = true, Overwrites = Overwrites.OfAllSteps }, stopped);

    private TxnStep Read(TxnStep asked, JsonElement step)
    {
        var (function, value) = (step.Tuple(3, "a step of three parts")[0], step[2]);
        if (function.ValueKind != JsonValueKind.String || !function.ValueEquals(NameOf(asked.Kind)) || step[1].Text() != asked.Key
            || (asked.Kind != TxnStepKind.Read && value.Text() != asked.Value))
        {
            throw step.IsNot($"the step [\"{NameOf(asked.Kind)}\",{asked.Key},{asked.Value ?? "..."}] of the request");
        }

        var longest = 1_000L + (2L * Options.MaxWritesPerKey);
        return asked.Kind != TxnStepKind.Read ? asked
            : writes == TxnStepKind.Write ? TxnStep.Read(asked.Key, value.Text())
            : value.Items().Count() > longest ? throw value.IsNot($"a list of at most {longest:N0} elements")
            : TxnStep.ReadList(asked.Key, [.. value.Items().Select(item => item.Text() ?? "null")]);
    }
}
