using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Playground")]
[assembly: InternalsVisibleTo("ActorLab.Workbench")]
[assembly: InternalsVisibleTo("ActorLab.Controller")]
