using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Tests")]
[assembly: InternalsVisibleTo("ActorLab.Specs")]
[assembly: InternalsVisibleTo("ActorLab.Site")]
