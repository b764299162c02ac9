using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Exhibits")] // experiments drive the roles
[assembly: InternalsVisibleTo("ActorLab.Edited")] // a reader's version of an algorithm, which the playground compiles
[assembly: InternalsVisibleTo("ActorLab.Edited.Part")]
