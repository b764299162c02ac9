using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The lab for programs that bring algorithms of their own.</summary>
/// <example>
/// The whole program:
/// <code>return await Lab.Run(args, [.. Classics.All, MyLock.Algorithm]);</code>
/// </example>
public static class Lab
{
    /// <summary>Does what <c>lab</c> does, with these algorithms. The nodes of <c>up</c> are processes of the calling program.</summary>
    /// <param name="arguments">As the shell gave them, such as <c>check mylock</c>.</param>
    /// <param name="algorithms">All that there are.</param>
    /// <returns>The exit code: 0 when it was done, 1 when it failed, 2 when it made no sense; some commands have more.</returns>
    /// <exception cref="InvalidOperationException">Something of the lab was used before: a process has one list of algorithms.</exception>
    public static Task<int> Run(string[] arguments, Seq<Algorithm> algorithms) =>
        With(algorithms, () => LabCommandLine.RunAsProgram(arguments));

    /// <summary>Makes these the algorithms of this process, and then runs a command.</summary>
    internal static Task<int> With(Seq<Algorithm> algorithms, Func<Task<int>> command)
    {
        if (!AlgorithmIndex.TryUse(algorithms))
        {
            throw new InvalidOperationException($"{nameof(Lab)}.{nameof(Run)} comes first in a program, and once: a process has one list of algorithms.");
        }

        ConsoleEncoding.UseUtf8();
        var program = Assembly.GetEntryAssembly();
        if ((MistakeIn(program) ?? AlgorithmNames.WhyNot(algorithms, AlgorithmIndex.Reserved)) is { } mistake)
        {
            System.Console.Error.WriteLine(SafeText.Escape(mistake));
            Environment.ExitCode = ExitCode.BadInput; // for a program that drops the result
            return Task.FromResult(ExitCode.BadInput);
        }

        OwnProgram.Is(program);
        return command();
    }

    private static string? MistakeIn(Assembly? program)
    {
        if (program?.EntryPoint?.ReturnType == typeof(void))
        {
            return "This program does not return the result of Lab.Run, so a violation would look like success: write \"return await Lab.Run(args, ...);\".";
        }

        return RuntimeFeature.IsDynamicCodeSupported && JsonSerializer.IsReflectionEnabledByDefault
            ? null
            : "The lab needs reflection, which the settings for native AOT turn off: add the line \"#:property PublishAot=false\", or set that property in the project.";
    }
}
