using System.Runtime.CompilerServices;
using ActorLab.Algorithms.KeyValue;

// Released types that live in Core, where the judges see them. Programs that were compiled against a release look for them here.
#pragma warning disable RS0016 // The API of each is listed with the project that has it.
[assembly: TypeForwardedTo(typeof(KvAspect))]
[assembly: TypeForwardedTo(typeof(KvCommand))]
[assembly: TypeForwardedTo(typeof(KvCompare))]
[assembly: TypeForwardedTo(typeof(KvItem))]
[assembly: TypeForwardedTo(typeof(KvLimits))]
[assembly: TypeForwardedTo(typeof(KvOverlaps))]
[assembly: TypeForwardedTo(typeof(KvPair))]
[assembly: TypeForwardedTo(typeof(KvRange))]
[assembly: TypeForwardedTo(typeof(KvRangeKind))]
[assembly: TypeForwardedTo(typeof(KvRelation))]
[assembly: TypeForwardedTo(typeof(KvReply))]
[assembly: TypeForwardedTo(typeof(KvResult))]
[assembly: TypeForwardedTo(typeof(KvState))]
[assembly: TypeForwardedTo(typeof(KvStep))]
[assembly: TypeForwardedTo(typeof(KvStore))]
[assembly: TypeForwardedTo(typeof(KvVersion))]
