using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>Compiles the programs that a lesson opens, and the edits that it makes, so that its reader need not wait for that.</summary>
internal static class LessonPrograms
{
    private const string Folder = "docs/examples/Lessons";

    /// <summary>Adds the files by their names, and the assemblies by the texts that they were compiled from.</summary>
    public static void AddTo(JsonObject source, Inputs inputs, LessonPlan plan)
    {
        var compiler = new ProgramCompiler(new CompilerInputs(inputs.Read), inputs.Read);
        var files = new JsonObject();
        var assemblies = new JsonObject();
        var file = "";
        foreach (var words in plan.Commands.Select(command => CommandLine.Split(command.Line)))
        {
            if (words is [ProgramCourse.Name, "open", var name])
            {
                file = $"{name}.cs";
                files[file] = File.ReadAllText(inputs.InRepository($"{Folder}/{file}")).ReplaceLineEndings("\n");
                Compile(files.Text(file));
            }
            else if (words is [ProgramCourse.Name, "edit", var old, var replacement])
            {
                Compile(ProgramCourse.Edit(files.Text(file), old, replacement));
            }
        }

        source["files"] = files;
        source["assemblies"] = assemblies;

        void Compile(string text)
        {
            if (!assemblies.ContainsKey(text))
            {
                var (code, mistakes) = compiler.Compile(new() { [file] = text });
                assemblies[text] = code?.ToText()
                    ?? throw new InvalidOperationException($"{file} of the lesson {plan.Name} does not compile: {mistakes[0]}");
            }
        }
    }
}
