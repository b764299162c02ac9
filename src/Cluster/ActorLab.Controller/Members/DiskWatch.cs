using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>
/// Remembers, outside the nodes' folders, which nodes have run. A node whose whole folder is gone then refuses to start, as it does
/// when only its journal is missing, until every running scenario that has a disk on it has removed it.
/// </summary>
public sealed class DiskWatch(DataFolder folder, ScenarioBoard board, NodeSurvey survey)
{
    /// <summary>The fact in which a role lists the voters that it knows of, separated by spaces.</summary>
    private const string VotersFact = "voters";

    /// <summary>
    /// Whether a group has removed a node. A majority of its present voters must say so, and no voter may say otherwise: one that
    /// missed the removal could win the empty node's vote.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="votersOf">For each node that answered, the voters that it knows of.</param>
    internal static bool IsRemoved(string node, IReadOnlyDictionary<string, string[]> votersOf)
    {
        var views = votersOf.Where(view => view.Value.Contains(view.Key)).Select(view => view.Value).ToList();
        return !views.Exists(voters => voters.Contains(node)) && views.Exists(IsOnMajority);

        bool IsOnMajority(string[] voters) =>
            2 * voters.Count(voter => votersOf.GetValueOrDefault(voter)?.SequenceEqual(voters) == true) > voters.Length;
    }

    /// <summary>Notes that a node has answered in an incarnation.</summary>
    public void See(string node, long incarnation)
    {
        if (incarnation <= 0 || incarnation == LastSeen(node))
        {
            return;
        }

        try
        {
            Save(node, incarnation);
        }
        catch (BadInput)
        {
            // The disk is full. That must not fail a question about a node's status, and the next answer tries again.
        }
    }

    /// <summary>0 if the node may start with an empty disk, because it never ran or no scenario ever kept anything on it.</summary>
    public long LastIncarnationOf(string node) =>
        LastSeen(node) is > 0 and var last && folder.Run.Disks.Any(plan => HasDisk(plan, node)) ? last : 0;

    /// <summary>Lets a node start with an empty disk, if the running nodes confirm that nothing depends on its old one.</summary>
    public async Task ReleaseIfRemoved(string node)
    {
        // A node that has its journal needs no release, and so its start waits for no other node.
        if (LastSeen(node) == 0 || File.Exists(Path.Combine(folder.NodeFolder(node), SqliteStore.FileName)))
        {
            return;
        }

        var running = board.Current.Scenarios.Where(plan => HasDisk(plan, node)).ToList();
        foreach (var plan in running)
        {
            if (!await HasRemoved(plan, node).ConfigureAwait(false))
            {
                return;
            }
        }

        if (running.Count > 0)
        {
            Save(node, 0);
        }
    }

    private long LastSeen(string node) => folder.Run.Incarnations?.GetValueOrDefault(node) ?? 0;

    private void Save(string node, long incarnation) => folder.Update(run =>
    {
        var incarnations = run.Incarnations?.ToDictionary() ?? [];
        incarnations[node] = incarnation;
        return run with { Incarnations = incarnations };
    });

    private bool HasDisk(ScenarioPlan plan, string node)
    {
        try
        {
            return board.RolesWithDisks(plan, node).Any();
        }
        catch (BadInput)
        {
            return true; // Another program ran that scenario here.
        }
    }

    /// <summary>A role that does not list its voters cannot object, so the user's word is taken for it.</summary>
    private async Task<bool> HasRemoved(ScenarioPlan plan, string node)
    {
        if (board.Catalogue.FindOrNull(plan.Name) is not { Membership: not null } form)
        {
            return false;
        }

        foreach (var role in board.RolesWithDisks(plan, node).Where(form.Inspectors.ContainsKey))
        {
            var states = await survey.States(plan.Name, role, CancellationToken.None).ConfigureAwait(false);
            var answers = states.Where(state => state.Answer is not null).ToList();
            var votersOf = answers.Where(state => state.Answer!.Facts.ContainsKey(VotersFact))
                .ToDictionary(state => state.Node.Name, state => $"{state.Answer!.Facts[VotersFact]}".Split(' '));
            if (answers.Count == 0 || (votersOf.Count > 0 && !IsRemoved(node, votersOf)))
            {
                return false;
            }
        }

        return true;
    }
}
