using System.Reflection;

namespace ActorLab.BrowserPrograms;

/// <summary>How the process of one node starts.</summary>
/// <param name="Program">The assembly with its <c>Main</c>.</param>
/// <param name="Manifest">Its arguments, environment and roles.</param>
internal sealed record NodeStart(Assembly Program, Agent.ProgramManifest Manifest);
