using System.CommandLine;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Npgsql;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment isolation</c>: plays each anomaly at each level, and reports what happened.</summary>
internal sealed class IsolationExperiment : IExperiment
{
    private const string Every = "all";

    private readonly Option<string> _case = Switches.Choice("--case", "Show one case step by step", Every, [Every, .. AnomalyCase.All.Select(one => one.Name)]);
    private readonly Option<string> _level = Switches.Choice("--level", "Which level", Every, [Every, .. LabSessions.Levels]);
    private readonly Option<string> _against = Switches.Choice("--against", $"The lab's store, or the database in {PostgresStore.Variable}", "lab", "lab", "postgres");

    public string Name => "isolation";

    public string Question => "Which anomalies does each isolation level allow?";

    public IEnumerable<Option> Options => [_case, _level, _against];

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (name, level, isLab) = (given.GetValue(_case), given.GetValue(_level), given.GetValue(_against) == "lab");
        var levels = (isLab ? LabSessions.Levels : PostgresSessions.Levels).Where(known => level == Every || level == known).ToList();
        if (levels.Count == 0)
        {
            throw new BadInput($"PostgreSQL has no level {level}: choose one of {string.Join(", ", PostgresSessions.Levels)}.");
        }

        try
        {
            output.Progress(isLab ? "starting three nodes" : "connecting");
            await using var database = await (isLab
                ? LabSessions.Start(start, stopped)
                : PostgresSessions.Start(Environment.GetEnvironmentVariable(PostgresStore.Variable), stopped)).ConfigureAwait(false);
            var plays = await Play(database, AnomalyCase.All.Where(one => name == Every || name == one.Name), levels, output, stopped).ConfigureAwait(false);
            output.Line(database.Description, Tone.Strong);
            if (name == Every)
            {
                AnomalyView.Matrix(plays, output);
            }
            else
            {
                plays.ForEach(play => AnomalyView.Story(play, output));
            }

            var cases = plays.Select(play => new { Case = play.Case.Name, play.Case.Code, play.Level, play.Outcome, Seconds = play.Took.TotalSeconds });
            return new Findings(new { Database = database.Description, Cases = cases }, []);
        }
        catch (Exception error) when (error is NpgsqlException or NodeSilent)
        {
            throw new CommandFailed($"The database cannot be used: {error.Message.Split('\n')[0].TrimEnd('.', '\r')}.");
        }
    }

    internal static async Task<List<PlayedCase>> Play(
        ISessionDatabase database, IEnumerable<AnomalyCase> cases, IReadOnlyList<string> levels, ExperimentOutput output, CancellationToken stopped)
    {
        var plays = new List<PlayedCase>();
        foreach (var anomaly in cases)
        {
            output.Progress($"playing {anomaly.Name}");
            foreach (var level in levels)
            {
                plays.Add(await new CasePlayer(database, level, stopped).Play(anomaly).ConfigureAwait(false));
            }
        }

        return plays;
    }
}
