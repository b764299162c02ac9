using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Workbench")]
[assembly: InternalsVisibleTo("ActorLab.Controller")]
[assembly: InternalsVisibleTo("ActorLab.Exhibits")]
[assembly: InternalsVisibleTo("lab")]
[assembly: InternalsVisibleTo("ActorLab.Programs")]
[assembly: InternalsVisibleTo("ActorLab.Playground")]
[assembly: InternalsVisibleTo("ActorLab.BrowserCluster")]
