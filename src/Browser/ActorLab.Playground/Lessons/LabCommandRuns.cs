using ActorLab.Exhibits;

namespace ActorLab.Playground;

/// <summary>Runs a lesson's <c>lab</c> commands, and films the violation that each has found, or else one sample run.</summary>
/// <param name="reel">Gets the shots.</param>
/// <param name="find">The algorithm for the name that a command is given.</param>
internal sealed class LabCommandRuns(Reel reel, Func<string, AlgorithmSet> find)
{
    private const int SampleSteps = 24;

    /// <summary>Films the start of what a command will explore.</summary>
    /// <returns>False if it is not about one scenario.</returns>
    public bool Introduce(List<string> words)
    {
        if (StartOf(words) is not { } run)
        {
            return false;
        }

        new RunCamera(reel, run, $"Where the {ToolOf(run)} starts").Shoot();
        return true;
    }

    public IReadOnlyList<Output> Run(List<string> words, Action<string> report)
    {
        var (outputs, file) = InProcessLab.Run(find(words.ElementAtOrDefault(2) ?? ""), words, report);
        if (file is not null)
        {
            var saved = DroppedFile.Read(file, find);
            var found = saved.Open(find(saved.Setup.Name)).Run;
            Film(found, $"The run that the {ToolOf(found)} found");
        }
        else if (StartOf(words) is { } sample)
        {
            for (var step = 0; step < SampleSteps; step++)
            {
                sample.Step();
            }

            Film(sample, $"A sample run; the verdict below covers all that the {ToolOf(sample)} tried");
        }

        return outputs;
    }

    private static string ToolOf(Run run) => run.Setup.IsSteered ? "model checker" : "simulator";

    private void Film(Run run, string source)
    {
        var camera = new RunCamera(reel, run, source);
        for (var number = 1; number < run.Branch.Count; number++)
        {
            run.GoTo(number);
            if (run.Setup.IsSteered || number == run.Branch.Count - 1)
            {
                camera.Shoot();
            }
            else
            {
                camera.Offer();
            }
        }
    }

    private Run? StartOf(List<string> words)
    {
        if (words is not [_, ("check" or "simulate") and var command, var name, ..])
        {
            return null;
        }

        try
        {
            var algorithms = find(name);
            var family = CheckFamily.Find(algorithms, name);
            var values = Setup.ValuesOf(name, family.Parameters, LabSubcommands.ValuesOf("--set", words));
            var run = new SavedRun(new Setup(family.Name, command == "check", values), [], 0, null).Open(algorithms).Run;
            if (run is SteeredRun { Now.Number: 0 })
            {
                run.Step();
            }

            return run;
        }
        catch (BadInput)
        {
            return null; // The command says so when it runs.
        }
    }
}
