using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Histories in files: docs/reference/judge-linearizability.md has the formats.</summary>
public static class HistoryFile
{
    /// <summary>The models whose operations have a file format. The store's is made only on demand, because it starts the serializer.</summary>
    internal static IEnumerable<HistoryModel> Models
    {
        get
        {
            foreach (var model in HistoryModel.Textbook)
            {
                yield return model;
            }

            yield return KvStoreModel.Instance;
        }
    }

    /// <summary>What help texts say of the <see cref="Models"/>.</summary>
    internal static IEnumerable<ModelDescription> Descriptions => HistoryModel.Textbook
        .Select(model => new ModelDescription(model.Name, model.Summary)).Append(new ModelDescription(KvStoreModel.ModelName, KvStoreModel.ModelSummary));

    /// <summary>A model by its name. A register may have an initial value.</summary>
    /// <exception cref="BadInput">There is no such model, or it takes no initial value.</exception>
    public static HistoryModel ModelNamed(string name, string initial = "nil") => Models.FirstOrDefault(model => model.Name == name) switch
    {
        null => throw new BadInput(Suggest.Unknown("model", name, Models.Select(model => model.Name))),
        var model when initial == "nil" => model,
        ValueModel model when Histories.IsRegister(model) => model.StartingWith(initial),
        _ => throw new BadInput($"--initial is for {ValueModel.Register.Name} and {ValueModel.CasRegister.Name}: {name} begins as its model says."),
    };

    /// <summary>
    /// Writes a history as JSON lines: one for each invocation and completion. Commands of the key-value store, transactions and plain
    /// calls
    /// can be judged again from the file. Any other command is written as its text.
    /// </summary>
    /// <exception cref="CommandFailed">The file cannot be written.</exception>
    /// <exception cref="ArgumentException">The history has a transaction of an etcd client, which has no form in files.</exception>
    public static void Save(string path, History history) => Save(path, history, null);

    /// <summary>Reads a history for a model. Times are the places of the events in the file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="model">The name of the model that says what its functions mean.</param>
    /// <param name="format">jepsen, edn, json, or auto.</param>
    /// <exception cref="BadInput">There is no such file, or a line of it is wrong, or there is no such model.</exception>
    public static History Load(string path, string model, string format = "auto") => LoadWithLines(path, model, format).History;

    /// <inheritdoc cref="Load" />
    /// <param name="path">The file.</param>
    /// <param name="model">The name of the model that says what its functions mean.</param>
    /// <param name="format">jepsen, edn, json, or auto.</param>
    /// <param name="keyed">Whether keys are beside the values; auto finds out where there are registers.</param>
    public static FileHistory LoadWithLines(string path, string model, string format = "auto", string keyed = KeyedValues.Auto)
    {
        var known = ModelNamed(model);
        IWords words = known is KvStoreModel ? new StoreWords() : new ObjectWords(known);
        return BadInputs.FromFormat(() => Histories.Load(path, words, Histories.IsRegister(known), format, keyed));
    }

    /// <summary>Also writes what follows <c>lab judge</c> to judge the file, such as <c>isolation --level serializable</c>.</summary>
    internal static void Save(string path, History history, string? judge) => WholeFile.Write(path, "The history", file =>
    {
        if (Secrets.OfProcess is not { } secrets)
        {
            HistoryWriter.Write(file, history, judge, StoreWords.Write);
            return;
        }

        using var plain = new MemoryStream();
        HistoryWriter.Write(plain, history, judge, StoreWords.Write);
        plain.Position = 0;
        using var lines = new StreamReader(plain);
        while (lines.ReadLine() is { } line)
        {
            file.Write(System.Text.Encoding.UTF8.GetBytes($"{secrets.MaskJson(line)}\n"));
        }
    });

    /// <summary>The judge that fits a file.</summary>
    /// <exception cref="BadInput">The file is missing or damaged, or no judge fits it.</exception>
    internal static JudgeChoice ChoiceFor(string path, string format) => BadInputs.FromFormat(() => Histories.Open(path, text =>
    {
        var name = SafeText.Shorten(path, 200);
        return JudgeChoice.For(HistoryText.Read(text, format, areTransactions: true)) switch
        {
            (null, "") => throw new BadInput($"{name} has no operations that any checker knows; docs/reference/judge-linearizability.md has the formats."),
            (null, var functions) => throw new BadInput(
                $"The operations of {name} ({functions}) do not tell which checker fits: name one, as in lab judge set FILE."),
            var (choice, _) when IsPipe(path) =>
                throw new BadInput($"A pipe can be read only once, so name its checker: lab judge {choice.Judge} FILE."),
            var (choice, _) => choice,
        };
    }));

    /// <exception cref="BadInput">The file is missing or damaged.</exception>
    public static FileHistory LoadPlain(string path, PlainJudge judge, string format = "auto", string keyed = KeyedValues.Auto) =>
        BadInputs.FromFormat(() => Histories.Load(path, new PlainWords(), judge.MayBeKeyed, format, keyed));

    /// <exception cref="BadInput">The file is missing or damaged.</exception>
    internal static FileHistory LoadTransactions(string path, string format = "auto") =>
        BadInputs.FromFormat(() => TxnFile.Load(path, format));

    /// <summary>For what had operations: a pipe or a device has no length.</summary>
    private static bool IsPipe(string path) =>
        (File.ResolveLinkTarget(path, returnFinalTarget: true) as FileInfo ?? new FileInfo(path)) is not { Exists: true, Length: > 0 };

    internal sealed record ModelDescription(string Name, string Summary);
}
