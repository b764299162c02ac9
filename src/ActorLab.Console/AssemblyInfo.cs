using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Cluster")]
[assembly: InternalsVisibleTo("lab")]
