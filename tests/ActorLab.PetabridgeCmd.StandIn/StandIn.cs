// The names and signatures of Petabridge.Cmd that its public samples show, without any behaviour.
using Akka.Actor;

#pragma warning disable IDE0161 // two namespaces, as in the package
#pragma warning disable CS9113 // nothing reads the parameters

namespace Petabridge.Cmd
{
    public sealed class Command;

    public sealed class CommandDefinition;

    public sealed class CommandPalette(string name, IEnumerable<CommandDefinition> definitions);

    public class CommandResponse(string text, bool final = true);

    public sealed class ErroredCommandResponse(string text) : CommandResponse(text);

    public sealed class CommandArgumentCollection
    {
        public IEnumerable<string> ArgumentValues(string name) => [];
    }

    public sealed class CommandDefinitionBuilder
    {
        public CommandDefinitionBuilder WithName(string name) => this;

        public CommandDefinitionBuilder WithDescription(string description) => this;

        public CommandDefinitionBuilder WithArgument(Action<CommandArgumentBuilder> build) => this;

        public CommandDefinition Build() => new();
    }

    public sealed class CommandArgumentBuilder
    {
        public CommandArgumentBuilder WithName(string name) => this;

        public CommandArgumentBuilder WithDescription(string description) => this;

        public CommandArgumentBuilder IsMandatory(bool mandatory) => this;

        public CommandArgumentBuilder WithSwitch(string name) => this;
    }
}

namespace Petabridge.Cmd.Host
{
    public abstract class CommandPaletteHandler(CommandPalette palette)
    {
        public abstract Props HandlerProps { get; }
    }

    public abstract class CommandHandlerActor(CommandPalette palette) : ReceiveActor
    {
        protected void Process(string name, Action<Command, CommandArgumentCollection> handler)
        {
        }
    }

    public sealed class PetabridgeCmd
    {
        public static PetabridgeCmd Get(ActorSystem system) => throw new NotSupportedException("This is a stand-in: run src/ActorLab.PetabridgeCmd.");

        public void RegisterCommandPalette(CommandPaletteHandler handler)
        {
        }

        public void Start()
        {
        }
    }
}
