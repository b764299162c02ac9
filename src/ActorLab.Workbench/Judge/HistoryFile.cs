using System.Text;
using System.Text.Json;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Histories in files: docs/judging.md has the formats.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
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
    internal static HistoryModel ModelNamed(string name, string initial = "nil") => Models.FirstOrDefault(model => model.Name == name) switch
    {
        null => throw new BadInput(Suggest.Unknown("model", name, Models.Select(model => model.Name))),
        var model when initial == "nil" => model,
        ValueModel model when Histories.IsRegister(model) => model.StartingWith(initial),
        _ => throw new BadInput($"--initial is for {ValueModel.Register.Name} and {ValueModel.CasRegister.Name}: {name} begins as its model says."),
    };

    /// <summary>Writes a history of the lab's key-value store as JSON lines: one for each invocation and completion.</summary>
    /// <exception cref="CommandFailed">The file cannot be written.</exception>
    /// <exception cref="ArgumentException">The history is of something else.</exception>
    public static void Save(string path, History history)
    {
        var lines = new StringBuilder();
        foreach (var (place, isEnd) in Histories.EventsOf(history))
        {
            var operation = history.Operations[place];
            var fields = new Dictionary<string, object?>
            {
                ["time"] = isEnd ? operation.CompletedAt : operation.InvokedAt,
                ["process"] = operation.Client.ToString(),
                ["op"] = operation.Number,
                ["type"] = Histories.TypeOf(operation, isEnd),
            };
            var command = operation.Command as KvCommand ?? throw new ArgumentException($"A history file is of the key-value store, not of {operation.Command.GetType().Name}.");
            foreach (var (name, value) in StoreWords.FieldsOf(command).Where(field => !isEnd || field.Name is "f" or "key"))
            {
                fields[name] = value;
            }

            if (isEnd && operation is { Outcome: Outcome.Ok, Reply: KvReply reply })
            {
                foreach (var (name, value) in StoreWords.FieldsOf(reply))
                {
                    fields[name] = value;
                }
            }
            else if (isEnd && operation.Reason.Length > 0)
            {
                fields["reason"] = operation.Reason;
            }

            lines.Append(JsonSerializer.Serialize(fields)).Append('\n');
        }

        try
        {
            File.WriteAllText(path, lines.ToString());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailed($"The history could not be written to {path}: {error.Message}");
        }
    }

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
    internal static FileHistory LoadWithLines(string path, string model, string format = "auto", string keyed = KeyedValues.Auto)
    {
        var known = ModelNamed(model);
        IWords words = known is KvStoreModel ? new StoreWords() : new ObjectWords(known);
        return Refusing(() => Histories.Load(path, words, Histories.IsRegister(known), format, keyed));
    }

    /// <exception cref="BadInput">The file is missing or damaged.</exception>
    internal static FileHistory LoadTransactions(string path, string format = "auto") => Refusing(() => TxnFile.Load(path, format));

    private static FileHistory Refusing(Func<FileHistory> load)
    {
        try
        {
            return load();
        }
        catch (FormatException error)
        {
            throw new BadInput(error.Message);
        }
    }

    internal sealed record ModelDescription(string Name, string Summary);
}
