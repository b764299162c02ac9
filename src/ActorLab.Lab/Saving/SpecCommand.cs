using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live spec</c>: saves what was done to this lab as a multi-node spec.</summary>
/// <param name="folder">Gets the folder <c>specs</c>.</param>
internal abstract class SpecCommand(string folder)
{
    private const int MaxTyped = 10_000;

    private readonly ConcurrentQueue<PlayedStep> _typed = new();

    /// <summary>Each saved project is a folder in this one.</summary>
    protected string Root => Path.Combine(folder, "specs");

    /// <summary>The steps that only the console knows of.</summary>
    protected IEnumerable<PlayedStep> Typed => _typed.Count < MaxTyped
        ? _typed
        : throw new CommandFailed($"This lab has had over {MaxTyped:N0} steps, which is too many for a spec: save a shorter run.");

    private Command Command => new("spec", "Saves the operations and faults so far as a TestKit spec, in a project of its own.")
    {
        Parameters =
        [
            Parameter.Text("scenario", "a running scenario; needed if there are several", 100).Optional(),
            Parameter.Flag("print", "print the spec instead, for a test project that you have"),
            Parameter.Choice("xunit", "the version of xunit to write it for", "2", "3").AsSwitch().Or("2"),
        ],
        Example = "live spec",
        Handler = Save,
    };

    /// <summary>Adds the command to the palette <c>live</c>, and has it take note of all other commands.</summary>
    public IReadOnlyList<Palette> AddTo(IEnumerable<Palette> palettes) =>
    [
        .. palettes.Select(palette => palette with
        {
            Commands = palette.Name == "live" ? [.. palette.Commands, Command] : [.. palette.Commands.Select(own => Noted(palette, own))],
        }),
    ];

    protected abstract PlayedStep? StepOf(long at, string palette, string command, CommandContext c);

    protected abstract Task<(SavedSpec Spec, Dictionary<string, string> Project)> Write(
        string? scenario, XunitVersion xunit, CancellationToken stopped);

    /// <summary>A command that fails may have taken effect, but not one that was refused.</summary>
    private Command Noted(Palette palette, Command command) => command with
    {
        Handler = async (c, stopped) =>
        {
            var step = StepOf(TraceRing.Now, palette.Name, command.Name, c);
            try
            {
                await command.Handler!(c, stopped).ConfigureAwait(false);
            }
            catch (BadInput)
            {
                step = null;
                throw;
            }
            finally
            {
                if (step is not null && _typed.Count < MaxTyped)
                {
                    _typed.Enqueue(step);
                }
            }
        },
    };

    private async Task Save(CommandContext c, CancellationToken stopped)
    {
        var (spec, project) = await Write(c.TextOrNull("scenario"), XunitVersion.Of(c.Text("xunit")), stopped).ConfigureAwait(false);
        if (c.Flag("print"))
        {
            foreach (var line in spec.Text.TrimEnd().Split('\n'))
            {
                c.Line(line);
                await c.Room(stopped).ConfigureAwait(false);
            }

            return;
        }

        var root = Enumerable.Range(1, int.MaxValue).Select(number => Path.Combine(Root, $"{spec.Name}-{number}"))
            .First(path => !Path.Exists(path));
        try
        {
            foreach (var (name, text) in project)
            {
                var path = Path.Combine(root, name);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                await File.WriteAllTextAsync(path, text, stopped).ConfigureAwait(false);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailed($"The spec cannot be written ({error.Message}): live spec --print shows it.");
        }

        spec.LeftOut.ForEach(what => c.Line($"Left out: {what}.", Core.Tone.Warn));
        c.Line($"Saved. Run it with: dotnet test {ShellWord.Of(root)}");
    }
}
