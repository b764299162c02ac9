namespace ActorLab.Agent;

/// <summary>Records the messages of a real process.</summary>
public interface IMessageWatch
{
    /// <summary>Adds the settings that it needs in the node's actor system.</summary>
    void Configure(SettingOverrides hocon);

    /// <param name="incarnation">Of the process that the lab has last read.</param>
    /// <param name="read">How many of its steps the lab has.</param>
    /// <returns>The body of the answer.</returns>
    object StepsAfter(long incarnation, long read);
}
