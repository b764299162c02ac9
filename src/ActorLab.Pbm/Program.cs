using ActorLab.Console;

UnexpectedError.EndProcessWith(error => PbmProgram.Report(args, PbmIo.OfProcess(), error));
return PbmProgram.Run(args).GetAwaiter().GetResult();
