using Microsoft.CodeAnalysis;

namespace ActorLab.Playground;

/// <summary>A project that does not compile.</summary>
internal sealed record FailedProject(ProgramProject Project, Compilation Compilation, List<Diagnostic> Errors)
{
    private const string NoMain = "CS5001";

    public List<Mistake> Mistakes => Errors.ConvertAll(error => error.Id == NoMain
        ? Mistake.At(Project.Path, 1, "The program has no Main and no top-level statements, so nothing starts it.")
        : OlderAkka.Explain(error) ?? Mistake.Of(error));

    /// <summary>Says why a program cannot run, if that is because the tab lacks a package or an older Akka.NET.</summary>
    /// <param name="needed">A program that needs this project, and then all projects that it needs.</param>
    /// <param name="files">All of the reader's.</param>
    /// <returns>Null if the errors are the reader's own.</returns>
    public List<Mistake>? BlameTab(List<ProgramProject> needed, Dictionary<string, string> files)
    {
        var packages = needed.Prepend(Project).SelectMany(project => project.Packages).ToList();
        var advice = RunAdvice.For(needed, files);
        if (Errors.Exists(error => OlderAkka.Explain(error) is not null))
        {
            return VersionNote(packages, advice) is { } note ? [note with { IsOfTab = true }, .. Mistakes] : null;
        }

        return MissingPackages.Explain(packages, Compilation, Errors, advice) is { } missing ? [missing with { IsOfTab = true }] : null;
    }

    /// <returns>Null unless one of the packages is of an Akka.NET before 1.5.</returns>
    public Mistake? VersionNote(List<PackageUse> packages, string advice)
    {
        var own = Compilation.ReferencedAssemblyNames.First(library => library.Name == "Akka").Version.ToString(3);
        return packages.Find(OlderAkka.IsOlder) is not { } old ? null : Mistake.At(
            old.File, old.Line, $"Line {old.Line} of {old.File} asks for {old.Name} {old.Version}, and the tab has only {own}: {advice}.");
    }
}
