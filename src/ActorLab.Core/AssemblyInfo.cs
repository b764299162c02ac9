using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Tests")]
[assembly: InternalsVisibleTo("ActorLab.Checking")]
[assembly: InternalsVisibleTo("ActorLab.Cluster")]
[assembly: InternalsVisibleTo("lab")]
