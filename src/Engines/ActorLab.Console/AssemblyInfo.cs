using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Cluster")]
[assembly: InternalsVisibleTo("ActorLab.Workbench")]
[assembly: InternalsVisibleTo("ActorLab.Controller")]
[assembly: InternalsVisibleTo("ActorLab.Exhibits")]
[assembly: InternalsVisibleTo("ActorLab.Applications")]
[assembly: InternalsVisibleTo("ActorLab.Inspection")]
[assembly: InternalsVisibleTo("ActorLab.Programs")]
[assembly: InternalsVisibleTo("lab")]
[assembly: InternalsVisibleTo("pbm")]
[assembly: InternalsVisibleTo("ActorLab.Playground")]
[assembly: InternalsVisibleTo("ActorLab.BrowserCluster")]
[assembly: InternalsVisibleTo("ActorLab.BrowserPrograms")]
