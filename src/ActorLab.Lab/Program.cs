using ActorLab.Lab;

ActorLab.Console.ConsoleEncoding.UseUtf8();

// Lab.Run(args, Classics.All) does the same, but builds every algorithm first, also for commands that need none.
return await LabCommandLine.RunAsProgram(args);
