namespace ActorLab.BankCommands;

/// <summary>The names of the properties that a run of the bank can break.</summary>
internal static class BankProperties
{
    public const string Writes = "No Lost Writes";
    public const string OneInstance = "One Instance";
    public const string WholeCluster = "Whole Cluster";
    public const string Recovery = "Recovery";
    public const string Answers = Workbench.LiveVerdict.AnswersName;
}
