return ActorLab.Console.PbmProgram.Run(args).GetAwaiter().GetResult();
