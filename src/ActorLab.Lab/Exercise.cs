using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Exercises;

/// <summary>The program that <c>dotnet new actorlab-exercise</c> creates.</summary>
public static class Exercise
{
    /// <summary>
    /// Does what <c>lab</c> does, with a solution in the scenarios of its task. The scenarios and properties come from this package.
    /// </summary>
    /// <param name="arguments">As the shell gave them, such as <c>grade</c>.</param>
    /// <param name="task">The name of the task, such as <c>mutex</c>.</param>
    /// <param name="roleAt">Given the address of a node and those of all nodes, returns the role that runs there.</param>
    /// <returns>The exit code.</returns>
    public static Task<int> Run(string[] arguments, string task, Func<Address, Seq<Address>, RoleBinding> roleAt)
    {
        if (Submission.Tasks.FirstOrDefault(known => known.Name == task) is not { } found)
        {
            System.Console.Error.WriteLine(Suggest.Unknown("task", task, Submission.Tasks.Select(known => known.Name)));
            return Task.FromResult(ExitCode.BadInput);
        }

        var submission = new Submission(found, roleAt);
        return Lab.Lab.With([submission.ToAlgorithm()], () => arguments is [GradeWorker.Name, var file, var time]
            ? GradeWorker.Run(new Grader(submission, GivenSwitches.TimeOf("--time", time), LiveScenarios.NewTester), file)
            : LabCommandLine.RunAsProgram(arguments));
    }
}
