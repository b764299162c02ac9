using ActorLab.Cluster;

namespace ActorLab.Specs.Processes;

/// <summary>A spec that wants PostgreSQL's server, and is skipped, with its reason, where that is not installed.</summary>
public sealed class PostgresFactAttribute : FactAttribute
{
    public PostgresFactAttribute()
    {
        if (PostgresPrograms.Folder is null)
        {
            Skip = PostgresPrograms.Missing;
        }
    }
}
