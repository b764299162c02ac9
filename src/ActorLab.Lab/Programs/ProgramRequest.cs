using System.Globalization;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary>A program that speaks Maelstrom's protocol, and what its network and its clients are like.</summary>
/// <param name="Bin">As it was written.</param>
/// <param name="Arguments">For each of its processes.</param>
/// <param name="Options">Its seed is set for each run.</param>
/// <param name="Latency">Of messages between nodes.</param>
internal sealed record ProgramRequest(string Bin, IReadOnlyList<string> Arguments, WorkloadOptions Options, Latency Latency) : IUserCode
{
    /// <summary>Those of <see cref="ProgramSwitches.OfNodes"/> that were given, but for the program and its arguments.</summary>
    public IReadOnlyList<string> Switches { get; init; } = [];

    /// <summary>The words that ask another process of the lab for the same, at any place of its command line.</summary>
    public IEnumerable<string> Words() => [$"--bin={Path.GetFullPath(Bin)}", .. Switches, .. Arguments.Select(ProgramSwitches.Folded)];

    /// <summary>A command line for people.</summary>
    public IEnumerable<string> Around(IEnumerable<string> others) =>
        ["--bin", Bin, .. Switches, .. others, .. Arguments.Count > 0 ? Arguments.Prepend("--") : []];

    /// <exception cref="BadInput">There is no such workload, or a switch does not fit it.</exception>
    public ProgramWorkload Workload(long seed) => ProgramWorkloads.Of(Options with { Seed = seed });

    /// <summary>C# is built once, here: nodes that each built it would not answer <c>init</c> in time.</summary>
    /// <exception cref="BadInput">It cannot be run.</exception>
    public async Task<UserProgram> Build(Action<string> progress, CancellationToken stopped) =>
        Path.GetExtension(Bin).ToLower(CultureInfo.InvariantCulture) is ".cs" or ".csproj" or ".fsproj" or ".dll" && File.Exists(Bin)
            ? new UserProgram(
                OwnProgram.DotnetHost(), [(await AppBuild.Of(Bin, progress, stopped).ConfigureAwait(false)).Library, .. Arguments])
            : UserProgram.Of(Bin, Arguments);
}
