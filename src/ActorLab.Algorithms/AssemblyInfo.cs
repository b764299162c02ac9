using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("ActorLab.Edited")] // a reader's version of an algorithm, which the playground compiles
[assembly: InternalsVisibleTo("ActorLab.Edited.Part")]
