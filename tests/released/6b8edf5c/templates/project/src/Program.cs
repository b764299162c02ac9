using ActorLab.Lab;
using Own.Algorithm1;

return await Lab.Run(args, [.. Classics.All, LockAlgorithm.Value]);
