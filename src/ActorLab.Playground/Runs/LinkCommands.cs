namespace ActorLab.Playground;

/// <summary>Carries out <c>partition</c> and <c>link</c> in a browser. Seeds are fixed, so that a link to a run repeats it.</summary>
internal abstract class LinkCommands(Set<NodeId> ids)
{
    protected abstract Set<Link> Cuts { get; set; }

    protected abstract Seq<LinkRule> Rules { get; set; }

    /// <summary>How many rules have been added.</summary>
    protected abstract int LastRule { get; set; }

    public static IEnumerable<PartitionSyntax> Shapes(string example) =>
        PartitionSyntax.Fixed(example).Append(PartitionSyntax.Random(() => 1));

    public void Cut(CommandContext c, PartitionSyntax shape)
    {
        var (what, cuts) = shape.Read(c, ids);
        SetCuts(c, what, c.Flag("add") ? Cuts.Union(cuts) : cuts);
    }

    public void Heal(CommandContext c)
    {
        var links = c.TextOrNull("links");
        SetCuts(c, $"heal {links}", links is null ? [] : Cuts.Except(LinkText.Links(links, ids)));
    }

    /// <param name="c">The command.</param>
    /// <param name="syntax">Reads its rule.</param>
    /// <param name="requirePossible">Throws if these nodes cannot follow the rule.</param>
    public void AddRule(CommandContext c, LinkSyntax syntax, Action<LinkRule> requirePossible)
    {
        var rule = syntax.Read(c, defaultSeed: LastRule + 1);
        requirePossible(rule);
        if (Rules.Count >= LinkRule.MostRules)
        {
            throw new CommandFailed(LinkSyntax.TooMany);
        }

        rule = rule with { Id = $"l{++LastRule}", Scenario = null };
        Rules = Rules.Add(rule);
        c.Line(LinkSyntax.Added(rule));
    }

    public void ClearRules(CommandContext c)
    {
        var before = Rules;
        var id = LinkSyntax.IdToClear(c, before);
        Rules = [.. before.Where(rule => id is not null && rule.Id != id)];
        c.Say(Cell.Good(LinkSyntax.Cleared([.. before.Select(rule => rule.Id)], id, Rules.Count)));
    }

    private void SetCuts(CommandContext c, string what, Set<Link> cuts)
    {
        Cuts = cuts;
        c.Say(PartitionSyntax.Changed(what, cuts.Count, ids.Count * (ids.Count - 1), isConfirmed: true));
    }
}
