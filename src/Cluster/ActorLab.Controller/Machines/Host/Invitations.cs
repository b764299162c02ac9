using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>The codes that a lab has given out. Each admits one certificate, for a short time.</summary>
public sealed class Invitations(string labFingerprint, TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const int MaxKept = 4 * MachineRoster.MaxMachines;
    private const string Remedy = "pbm node invite prints a new one on the lab's machine.";

    private readonly List<(JoinCode Code, DateTimeOffset Expires, string? UsedBy)> _given = [];

    public JoinCode Issue()
    {
        lock (_given)
        {
            if (_given.Count == MaxKept)
            {
                _given.RemoveAt(0);
            }

            _given.Add((JoinCode.New(), time.GetUtcNow() + Lifetime, null));
            return _given[^1].Code;
        }
    }

    /// <summary>Spends a code on a machine. That machine may show it again, after a lost answer or to correct its name.</summary>
    /// <returns>The lab's own proof.</returns>
    /// <exception cref="BadInput">The code is wrong, used or expired.</exception>
    public string Redeem(string? proof, string fingerprint)
    {
        lock (_given)
        {
            var index = _given.FindIndex(one => JoinCode.Matches(one.Code.MachineProof(labFingerprint, fingerprint), proof));
            var (code, expires, usedBy) = index >= 0 ? _given[index] : throw new BadInput($"This code is wrong: {Remedy}");
            if (usedBy is not null && usedBy != fingerprint)
            {
                throw new BadInput($"This code has already been used: {Remedy}");
            }

            if (time.GetUtcNow() > expires)
            {
                throw new BadInput($"This code expired after {Lifetime.TotalMinutes} minutes: {Remedy}");
            }

            _given[index] = (code, expires, fingerprint);
            return code.LabProof(labFingerprint, fingerprint);
        }
    }

    /// <summary>Keeps a machine from showing its code again.</summary>
    public void Revoke(string fingerprint)
    {
        lock (_given)
        {
            _given.RemoveAll(one => one.UsedBy == fingerprint);
        }
    }
}
