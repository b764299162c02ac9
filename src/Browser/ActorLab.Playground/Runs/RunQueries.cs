namespace ActorLab.Playground;

/// <summary>The commands that look at the moment that is shown, in a watched run and in a steered one.</summary>
internal sealed class RunQueries(Run run) : IActorHost
{
    private Palette[] Palettes => field ??= run.Subject.Scenario is not { Placements: [var first, ..] } ? [] :
    [
        new("actor", "The state of the roles.", [ActorFieldsCommand.OfRoles(this, $"{first.Address}")]),
        new("message", "The messages so far.", new MessageReadCommands(new TraceMessages(_ => Task.FromResult(Trace()))).All),
        new("live", "Save the run.", [Commands.SaveSpec]),
    ];

    /// <summary>A palette of the same name gets these commands after its own.</summary>
    public PaletteSet AddTo(PaletteSet own) => new(
    [
        .. own.Palettes.Concat(Palettes).GroupBy(palette => palette.Name).Select(same => same.First() with
        {
            Commands = [.. same.SelectMany(palette => palette.Commands).DistinctBy(command => command.Name)],
        }),
    ]);

    /// <returns>Null if the line is none of these commands.</returns>
    public Reply? Read(string line)
    {
        var (palette, name, given) = Commands.Parse(line, run.Palettes, run.Subject.Nodes, run.WhyAbsent);
        var command = run.Palettes.Find(palette, name).Command;
        if (!Palettes.Any(one => one.Commands.Contains(command)))
        {
            return null;
        }

        var reply = new Reply("");
        Commands.Execute(command, given.WritingTo(reply.Outputs.Add));
        return reply;
    }

    public Task<List<FieldRow>> FieldsOf(string actor, CommandContext c, CancellationToken cancellationToken)
    {
        var scene = run.Now.Scene;
        var roles = scene.States.Where(role => FieldRow.Names(actor, role.Address) && !scene.Down.Contains(role.Address.Node));
        return Task.FromResult(roles.SelectMany(role => FieldRow.Of(role.Address.Node, run.Inspect($"{role.Address}"))).ToList());
    }

    private (Picture, Func<TraceEvent, long>) Trace() => (run.Draw(), run.NumberOf);
}
