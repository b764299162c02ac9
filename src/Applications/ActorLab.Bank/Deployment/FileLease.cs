using System.Data.Common;
using Akka.Actor;
using Akka.Coordination;

namespace ActorLab.Bank;

/// <summary>
/// A lease for processes on one machine: the lock on a file beside the journal's SQLite database. It does not expire, but the operating
/// system releases it when its owner's process ends.
/// </summary>
internal sealed class FileLease(LeaseSettings settings, ExtendedActorSystem system) : Lease(settings), IDisposable
{
    private readonly Lock _gate = new();
    private FileStream? _held;

    public override bool CheckLease() => _held is not null;

    public override Task<bool> Acquire()
    {
        var connection = system.Settings.Config.GetString("akka.persistence.journal.sql.connection-string");
        if (!new DbConnectionStringBuilder { ConnectionString = connection }.TryGetValue("Data Source", out var database))
        {
            return Task.FromException<bool>(new LeaseException("The bank's lease needs a journal in an SQLite file."));
        }

        lock (_gate)
        {
            try
            {
                _held ??= File.Open($"{database}.{Settings.LeaseName}.lease", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
                return Task.FromResult(true);
            }
            catch (IOException)
            {
                return Task.FromResult(false); // Another process has the lock.
            }
        }
    }

    /// <summary>A lock is never lost, so the callback is never called.</summary>
    public override Task<bool> Acquire(Action<Exception> leaseLostCallback) => Acquire();

    public override Task<bool> Release()
    {
        Dispose();
        return Task.FromResult(true);
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _held?.Dispose();
            _held = null;
        }
    }
}
