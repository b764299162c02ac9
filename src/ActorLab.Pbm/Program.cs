return ActorLab.Console.PbmProgram.Run(args).GetAwaiter().GetResult();

/// <summary>Public, as it was released.</summary>
public partial class Program;
