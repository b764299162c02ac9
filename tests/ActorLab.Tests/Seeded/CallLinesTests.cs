using ActorLab.Seeded;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Instruction = Mono.Cecil.Cil.Instruction;

namespace ActorLab.Tests.Seeded;

/// <summary>Claim: a call in a chain of a builder gets its own line, and not the first line of the chain.</summary>
public sealed class CallLinesTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Theory]
    [InlineData("Register", 3)]
    [InlineData("Case", 4)]
    [InlineData("Clerk", 5)]
    public void The_Props_of_an_actor_are_found_even_if_another_line_looks_that_actor_up(string actor, int line)
    {
        File.WriteAllText(_file, """
            return akka
                .WithSingleton<Register>("register",
                    Props.Create(() => new Register()))
                .WithShardRegion<Case>("cases", id => Props.Create(() => new Case(registry.Get<Register>(), registry.Get<Clerk>())))
                .WithSingleton<Clerk>("clerk", Props.Create<Office.Clerk>(registry.Get<Case>()));
            """);
        var type = new TypeReference("Office", actor, module: null, scope: null);
        var create = new GenericInstanceMethod(new MethodReference("Create", type)) { GenericArguments = { type } };
        var statement = new SequencePoint(Instruction.Create(OpCodes.Nop), new Document(_file)) { StartLine = 1, EndLine = 5 };

        Assert.Equal(line, new CallLines().Of(create, statement).Line);
    }

    public void Dispose() => File.Delete(_file);
}
