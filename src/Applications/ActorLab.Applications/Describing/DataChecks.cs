using System.Text.RegularExpressions;
using ActorLab.Agent;
using static ActorLab.Applications.CSharpText;

namespace ActorLab.Applications;

/// <summary>A check of a description, or the operation that it is about.</summary>
/// <param name="Name">Its claim, or the name of the operation.</param>
/// <param name="Lines">Its C#.</param>
/// <param name="IsCheck">Which of the two it is.</param>
public sealed record DataStatement(string Name, string[] Lines, bool IsCheck = true);

/// <summary>
/// Writes checks of an application's data from what it has answered without faults. A correct program may give up on work under faults, or
/// undo it, so no check asks for the same answers. They ask that work ends, that finished work has its effects, that no effect goes
/// beyond what was seen, and that crashes change nothing. A program that keeps nothing over a restart of all nodes gets no checks.
/// </summary>
public static partial class DataChecks
{
    /// <summary>The key of an operation that shares it with no other, in the description.</summary>
    public const string NewKeyCode = "NewKey(n)";

    private const int MaxWrites = 8, MaxReads = 12;

    /// <summary>What the statements may use in the description, each with the lines that declare it.</summary>
    private static readonly (string Name, string[] Lines)[] Helpers =
    [
        ("NewKey",
        [
            "// With checks of each call, the calls get even numbers from 100 on. So no other call has this key, or the next one.",
            "private static int NewKey(long n) => (int)n;",
        ]),
        ("BusyKey", ["private const int BusyKey = 1;"]),
        ("Repeatedly",
        [
            "// Sending such a request twice in a row changed nothing. A client may also repeat it before the first has an answer.",
            "private static async Task<int> Repeatedly(long n, Func<Task<int>> send) =>",
            "    n % 4 == 0 ? await send() : (await Task.WhenAll(send(), send())).Min();",
        ]),
    ];

    /// <returns>Null if there is nothing to learn from. A check runs on every node with clients, so they must run one program.</returns>
    public static DataSurveyJob? JobFor(Survey survey, Dictionary<string, GuessOrder> orders)
    {
        var kept = survey.Guesses.Where(tried => tried.IsKept()).ToList();
        var usable = kept.Where(tried => tried is { Breaks: null, Thrown: null }).Select(tried => tried.Guess).ToList();
        var hasRoutes = usable.Exists(guess => guess.Method == "GET");
        var guesses = usable.Where(guess => guess.Method is not null == hasRoutes && guess.Method != "DELETE")
            .ToLookup(guess => hasRoutes ? guess.Method == "GET" : Question().IsMatch(guess.Name));
        Guess[] reads = [.. guesses[true].Where(read => !AboutTheMachine().IsMatch(read.Name)).Take(MaxReads)];
        return kept.DistinctBy(tried => tried.Program).ToList() is [var only] && reads.Length > 0 && guesses[false].Any()
            ? new DataSurveyJob(only.Program, orders[only.Program], [.. guesses[false].Take(MaxWrites)], reads)
            : null;
    }

    public static List<DataStatement> Of(DataSurvey survey)
    {
        var samples = survey.Writes.SelectMany(write => write.First).Concat(survey.Reads).Where(HasChanged).ToList();
        if (!samples.Exists(sample => sample.IsDurable))
        {
            return [];
        }

        var lasting = samples.Select(sample => sample.Read).DistinctBy(read => read.Name).Select(SurvivalOf);
        var writes = survey.Writes.Where(write => ShowsMoreThanItsSteps(write, survey)).ToList();
        var routes = writes.Select(write => write.Steps[^1]).DistinctBy(step => step.Name).Where(HasKeyAndIds);
        return [.. writes.SelectMany(StatementsOf), .. routes.Select(BusyOperationOf), .. lasting];
    }

    /// <summary>The members of the description that these statements need.</summary>
    public static IEnumerable<string[]> HelpersOf(List<DataStatement> statements) =>
        from helper in Helpers
        where statements.SelectMany(statement => statement.Lines).Any(line => line.Contains(helper.Name, StringComparison.Ordinal))
        select helper.Lines;

    /// <summary>Two writes are worth one operation if some answer has a value that neither of them leads to alone.</summary>
    private static bool ShowsMoreThanItsSteps(WriteSample write, DataSurvey survey)
    {
        var alone = survey.Writes.Where(other => other.Steps is [var only] && write.Steps.Any(step => step.Name == only.Name)).ToList();
        return write.Steps.Length == 1 || write.First.Index().Where(read => HasKey(read.Item.Read))
            .Any(read => EndOf(read.Item).Except(alone.SelectMany(other => other.First.Skip(read.Index).Take(1)).SelectMany(EndOf)).Any());

        static IEnumerable<string> EndOf(ReadSample sample) => AnswerLeaves.Of(sample.Later[0])
            .Select(leaf => AnswerLeaves.WithoutGuids($"{leaf}").Replace($"{sample.Key}", "", StringComparison.Ordinal));
    }

    private static bool HasKey(Guess guess) => guess.Code!.Contains(Guess.KeyCode, StringComparison.Ordinal);

    /// <summary>The first key in its path is taken to name an entity, and any further key to name the request or its parties.</summary>
    private static bool HasKeyAndIds(Guess route) =>
        route.Path.Contains(Guess.Hole, StringComparison.Ordinal) && route.Code!.Split(Guess.KeyCode).Length > 2;

    /// <summary>Only an entity with many events takes snapshots, and has requests that overtake each other.</summary>
    private static DataStatement BusyOperationOf(Guess route)
    {
        var name = $"{route.Name} to a busy key";
        var code = string.Join("BusyKey", route.Code!.Split(Guess.KeyCode, 2));
        return OperationOf(name, [route], CodeOf(route with { Code = code }, NewKeyCode));
    }

    private static bool HasChanged(ReadSample sample) => !sample.HasFailed
        && !AnswerLeaves.Differences(sample.Earlier[0], sample.Later[0]).IsSubsetOf(AnswerLeaves.Differences(sample.Later));

    private static string CodeOf(Guess guess, string key) => guess.Code!.Replace(Guess.KeyCode, key, StringComparison.Ordinal);

    private static string ReadingOf(Guess read, string key) => CodeOf(read with { Code = read.ReadCode }, key);

    private static DataStatement SurvivalOf(Guess read)
    {
        var claim = $"{read.Name} survives crashes";
        var rest = HasKey(read)
            ? $"(node, key) => {ReadingOf(read, "key")}, keys: {Guess.Keys}"
            : $"(node, _) => {ReadingOf(read, "")}";
        return new(claim, [$"SurvivesCrashes({Literal(claim)},", $"    {rest});"]);
    }

    /// <param name="name">Of the operation.</param>
    /// <param name="steps">See <see cref="WriteSample.Steps"/>.</param>
    /// <param name="sending">The C# that sends the last step.</param>
    private static DataStatement OperationOf(string name, Guess[] steps, string sending)
    {
        if (steps is not [var creation, var last])
        {
            return new(name, [$"Operation({Literal(name)}, (node, n) =>", $"    {sending});"], IsCheck: false);
        }

        string[] keys = WriteSample.HasReceiver(last) ? [$"{NewKeyCode} + 1", NewKeyCode] : [NewKeyCode];
        var body = keys.Select(key => $"    await {CodeOf(creation, key)};").Append($"    return await {sending};");
        return new(name, [$"Operation({Literal(name)}, async (node, n) =>", "{", .. body, "});"], IsCheck: false);
    }

    private static IEnumerable<DataStatement> StatementsOf(WriteSample write)
    {
        var last = write.Steps[^1];
        var subject = write.Steps is [var creation, _] ? $"{last.Name} after {creation.Name}" : last.Name;
        var name = $"{subject} with a new key";
        var effects = write.First.Zip(write.Second, (first, second) => new ObservedEffect(first, second))
            .Where(effect => HasKey(effect.Read) && effect.IsReliable).ToList();

        // The class of an actor's answer does not say whether it has accepted the request.
        var isAcceptanceKnown = last.Method is not null;
        var outcome = effects.Find(effect => effect.State is not null);
        List<DataStatement> checks = [];
        foreach (var effect in effects)
        {
            Add("Eventually", $"comes to an end in {effect.Read.Name}", PollOf(effect), effect.EndCondition(isAcceptanceKnown));
            Add("ForEachCall", $"has no extra effect on {effect.Read.Name}", PollOf(effect), effect.BoundCondition());
            var isApart = outcome is not null && outcome != effect;
            if (isAcceptanceKnown && effect.DoneCondition(isApart ? "answer.effect" : "answer") is { } done)
            {
                var poll = isApart
                    ? $"async (node, n) => new {{ outcome = await {ReadingOf(outcome!.Read, NewKeyCode)}, "
                        + $"effect = await {ReadingOf(effect.Read, NewKeyCode)} }}"
                    : PollOf(effect);
                var unless = outcome is null ? "" : $"{outcome.OtherOutcomeCondition(isApart ? "answer.outcome" : "answer")} || ";
                Add("Eventually", $"has its effect on {effect.Read.Name}", poll, unless + done);
            }
        }

        foreach (var (sender, receiver) in effects.SelectMany(_ => effects, (sender, receiver) => (sender, receiver)))
        {
            var poll = $"async (node, n) => new {{ sender = await {ReadingOf(sender.Read, NewKeyCode)}, "
                + $"receiver = await {ReadingOf(receiver.Read, NewKeyCode)} }}";
            Add("ForEachCall", $"does not raise the sum in {sender.Read.Name}", poll, sender.SumCondition(receiver));
        }

        var isIdempotent = isAcceptanceKnown && write.Repeated is { } repeated && effects.TrueForAll(effect => effect.HasEndedAs(repeated));
        var sending = isIdempotent ? $"Repeatedly(n, () => {CodeOf(last, NewKeyCode)})" : CodeOf(last, NewKeyCode);
        return checks.Count == 0 ? [] : [OperationOf(name, write.Steps, sending), .. checks];

        static string PollOf(ObservedEffect effect) => $"(node, n) => {ReadingOf(effect.Read, NewKeyCode)}";

        void Add(string method, string predicate, string poll, string? condition)
        {
            if (condition is not null)
            {
                var claim = $"{subject} {predicate}";
                checks.Add(new(claim, [$"{method}({Literal(claim)}, {Literal(name)},", $"    {poll},", $"    answer => {condition});"]));
            }
        }
    }

    [GeneratedRegex("^(Get|Query|Fetch|Read|List|Find|Show)[A-Z ]")]
    private static partial Regex Question();

    /// <summary>Such answers rightly change when a node does.</summary>
    [GeneratedRegex("cluster|shard|node|health|metric|cache|online|uptime", RegexOptions.IgnoreCase)]
    private static partial Regex AboutTheMachine();
}
