using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>A program, and the way in which a worker loads it.</summary>
/// <param name="Library">Its dll.</param>
/// <param name="ExtraFolder">See <see cref="ProgramAssemblies"/>.</param>
/// <param name="IsTraced">Whether it gets probes, so that stories can follow causes and name lines.</param>
/// <param name="IsAfresh">Whether each process loads it anew, so that its static fields can stay where they are.</param>
/// <param name="Preempted">See <see cref="AppRequest.Preempted"/>, with commas between the names.</param>
internal sealed record ProgramForm(string Library, string? ExtraFolder, bool IsTraced, bool IsAfresh, string Preempted)
{
    public static ProgramForm Of(Application application, ProgramManifest program)
    {
        // A test adapter lies beside the tests, and is in no list of their packages.
        var extras = Path.GetDirectoryName(application.Request.Subject is Subject.Tests ? program.Path : application.Description);
        var preempted = string.Join(',', application.Request.Preempted ?? []);
        var isTraced = application.Request.Subject is Subject.Cluster;
        return new(program.Path, extras, isTraced, application.Request.LoadsAfresh, preempted);
    }
}

/// <summary>A worker's question for the copy of an assembly: see <see cref="CopyFinder"/>.</summary>
internal sealed record CopyOrder(ProgramForm Program, string Library, bool IsLoadedOnce);
