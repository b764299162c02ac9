namespace ActorLab.Lab;

/// <summary>Holds the newest <see cref="ProjectStatus"/>, for pages that wait for the next one. Safe for any thread.</summary>
internal sealed class StatusBoard(string name)
{
    private readonly Lock _lock = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ProjectStatus Now { get; private set; } = new(name) { Version = 1 };

    public void Change(Func<ProjectStatus, ProjectStatus> change)
    {
        lock (_lock)
        {
            if (change(Now) is var changed && changed == Now)
            {
                return;
            }

            Now = changed with { Version = Now.Version + 1 };
            _changed.SetResult();
            _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Ends when the status has another version than this one.</summary>
    public Task AwaitOtherThan(int version)
    {
        lock (_lock)
        {
            return Now.Version == version ? _changed.Task : Task.CompletedTask;
        }
    }
}
