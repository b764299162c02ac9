using System.Net;

namespace ActorLab.Seeded;

/// <summary>Leads connections to a server of the run, whichever host they name.</summary>
/// <param name="To">The server. It gets every connection to its port.</param>
/// <param name="Clients">The names of the assemblies whose connections it gets on any other port too.</param>
public sealed record Forward(IPEndPoint To, params string[] Clients);
