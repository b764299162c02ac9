using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The source file and the project file of a spec that was saved from a run of a program.</summary>
public static class ProgramSpecText
{
    public const string Name = "SavedProgramSpec";

    /// <param name="needs">What it needs beside xunit.</param>
    /// <param name="xunit">What it is written for.</param>
    /// <param name="broken">The properties that the run broke.</param>
    /// <param name="leftOut">What it does not repeat.</param>
    /// <param name="declarations">All that follows its first comment.</param>
    public static string Source(
        string needs, XunitVersion xunit, IEnumerable<string> broken, IEnumerable<string> leftOut, string declarations)
    {
        List<string> lines = [$"// Saved from a run in ActorLab. It needs {needs} and xunit {xunit.Number}."];
        if (string.Join(", ", broken) is not "" and var names)
        {
            lines.Add($"// That run broke: {Literals.Printable(names)}.");
            lines.Add("// The spec has its own order of messages, so see it fail before you fix the code.");
        }

        lines.AddRange(leftOut.Distinct().Select(what => $"// Left out: {Literals.Printable(what)}."));
        return string.Join('\n', [.. lines, declarations, ""]);
    }

    /// <param name="assembly">A program may have opened its internal types to the name under which the lab builds its description.</param>
    /// <param name="references">To packages, and to the program's projects in <c>src</c>.</param>
    /// <param name="targets">Further elements, each on a new line.</param>
    public static string Project(string assembly, IEnumerable<string> references, string targets = "") => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <OutputType>Exe</OutputType>
            <AssemblyName>{assembly}</AssemblyName>
            <RootNamespace>Specs</RootNamespace>
            <ImplicitUsings>enable</ImplicitUsings>
            <Nullable>annotations</Nullable>
            <DefaultItemExcludes>$(DefaultItemExcludes);src/**</DefaultItemExcludes>
          </PropertyGroup>
          <ItemGroup>
            {string.Join("\n    ", references)}
          </ItemGroup>{targets}
        </Project>

        """;

    /// <summary>Only a file that is run by itself may have <c>#:</c> directives. They become comments, so no line moves.</summary>
    public static string WithoutDirectives(string source) =>
        string.Join('\n', source.Split('\n').Select(line => line.StartsWith("#:", StringComparison.Ordinal) ? $"// {line}" : line));
}
