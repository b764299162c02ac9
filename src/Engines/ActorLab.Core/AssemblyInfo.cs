using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Algorithms")] // the replicated store drafts changes to KvState
[assembly: InternalsVisibleTo("ActorLab.Checking")]
[assembly: InternalsVisibleTo("ActorLab.Models")]
[assembly: InternalsVisibleTo("ActorLab.Simulation")]
[assembly: InternalsVisibleTo("ActorLab.Cluster")]
[assembly: InternalsVisibleTo("ActorLab.Workbench")]
[assembly: InternalsVisibleTo("ActorLab.Controller")]
[assembly: InternalsVisibleTo("ActorLab.Exhibits")]
[assembly: InternalsVisibleTo("ActorLab.Applications")]
[assembly: InternalsVisibleTo("ActorLab.Inspection")]
[assembly: InternalsVisibleTo("ActorLab.Programs")]
[assembly: InternalsVisibleTo("ActorLab.Testing")]
[assembly: InternalsVisibleTo("lab")]
[assembly: InternalsVisibleTo("ActorLab.Playground")]
[assembly: InternalsVisibleTo("ActorLab.BrowserCluster")]
[assembly: InternalsVisibleTo("ActorLab.BrowserPrograms")]
[assembly: InternalsVisibleTo("ActorLab.Site")]
