namespace ActorLab.Playground;

/// <summary>
/// The console's commands on simulated nodes, for watched runs and lessons alike. None lets time pass: a command that needs time waits in
/// its <see cref="Reply"/>. This code is in the first download, so it uses nothing of the controller or the cluster.
/// </summary>
internal sealed partial class SimulatedCommands
{
    private readonly Set<NodeId> _ids;

    /// <summary>The nodes of the line that is being carried out. A run makes new ones whenever it goes back.</summary>
    private SimulatedNodes _asked = null!;
    private Reply _reply = null!;

    public SimulatedCommands(ClusterForm form, Set<NodeId> ids)
    {
        _ids = ids;
        Form = form;
        var palettes = FaultPalettes();
        if (form.Operations.Any(kind => kind.IsBalanced))
        {
            palettes.Add(new Palette("log", LogSyntax.Summary, [AtOnce(LogSyntax.Tail, ShowLog)]));
        }

        if (PaletteSet.IsName(form.Name) && !PaletteSet.PromptWords.Contains(form.Name) && !palettes.Exists(one => one.Name == form.Name))
        {
            palettes.Insert(0, new Palette(form.Name, form.Summary, FormCommands()));
        }

        Palettes = new PaletteSet(palettes);
    }

    public ClusterForm Form { get; }

    public PaletteSet Palettes { get; }

    /// <summary>A form is written for the roles on a cluster. A watched run gets the part of it that fits the scenario's roles.</summary>
    public static SimulatedCommands ForWatching(Subject subject)
    {
        var roles = subject.Scenario!.Placements.Select(placement => placement.Address.Role).ToList();
        var form = subject.Forms.FirstOrDefault(one => one.Inspectors.Keys.Any(roles.Contains)) ?? subject.Form;
        var understood = form.Operations.Where(kind => SimulatedOperation.IsUnderstood(subject.Scenario, form, kind));
        var fitting = form with
        {
            Name = subject.Palette,
            FirstCommand = subject.Forms.IsEmpty ? "" : form.FirstCommand,
            Operations = subject.Scenario.Operations is { IsEmpty: false } own
                ? [.. own.Where(kind => roles.Contains(kind.Role))]
                : [.. subject.Scenario.SimulatedOperations, .. understood],
            Status = form.Status is { } status && roles.Contains(status.Roles[0]) ? status : null,
            Leading = form.Leading is { } leading && roles.Contains(leading.Role) ? leading : null,
            Excerpts = [.. form.Excerpts.Where(excerpt => roles.Contains(excerpt.Role))],
            CrashMoments = [.. form.CrashMoments.Where(moment => roles.Contains(moment.Role))],
        };
        return new SimulatedCommands(fitting, subject.Nodes);
    }

    /// <summary>Whether a line leaves the run as it is.</summary>
    /// <exception cref="BadInput">It is none of these commands.</exception>
    public bool OnlyReads(string line)
    {
        var (palette, name, given) = Commands.Parse(line, Palettes, _ids);
        return Palettes.Find(palette, name).Command.OnlyReads
            || (KindOf(palette, name) is { } kind && kind.OnlyReads?.Invoke(ArgumentsOf(kind, given)) == true);
    }

    /// <summary>Carries out as much of a line as takes no time. A refusal is thrown.</summary>
    public Reply Start(SimulatedNodes nodes, string line, string id = "")
    {
        var (palette, name, given) = Commands.Parse(line, Palettes, _ids);
        var reply = new Reply(id);
        _asked = nodes;
        _reply = reply;
        Commands.Execute(Palettes.Find(palette, name).Command, given.WritingTo(reply.Outputs.Add));
        if (reply.IsWaiting)
        {
            nodes.Waiting.Add(reply);
        }

        return reply;
    }

    /// <summary>Released links leave out the node of an operation that takes it first. They mean the first node that is running.</summary>
    public string WithNode(SimulatedNodes nodes, string line)
    {
        if (Commands.WordsOf(line) is not [var palette, var name, ..] || KindOf(palette, name) is not { NamesNode: true } kind)
        {
            return line;
        }

        try
        {
            Commands.Parse(line, Palettes, _ids);
            return line;
        }
        catch (BadInput)
        {
            return $"{line} --node={nodes.Find(kind.Role, null).Node.Id}";
        }
    }

    private OperationKind? KindOf(string palette, string name) =>
        palette == Form.Name ? Form.Operations.FirstOrDefault(kind => kind.Name == name) : null;

    private Command Waits(Command command, Action<SimulatedNodes, CommandContext, Reply> handler) =>
        command.Doing(c => handler(_asked, c, _reply));

    private Command AtOnce(Command command, Action<SimulatedNodes, CommandContext> handler) => command.Doing(c => handler(_asked, c));

    /// <summary>A command that reads, and whose output is shown even if it then fails.</summary>
    private Command Reports(Command command, Action<SimulatedNodes, CommandContext> handler) => Waits(command, (nodes, c, reply) =>
    {
        reply.Await("", nodes.Run.Now, () => true, () => handler(nodes, c));
        reply.Poll(nodes.Run.Now);
    });
}
