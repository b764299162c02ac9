using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class SnapshotMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            account => new SendsBeforeMarker(account),
            "Section 3.2, Marker-Sending Rule: a process sends the marker before it sends any further message along the channel.",
            SnapshotProperties.RecordedTotal),
        Of(
            account => new DropsChannelState(account),
            "Section 3.2, Marker-Receiving Rule: the state of a channel is what came along it between recording and marker.",
            SnapshotProperties.RecordedTotal),
        Of(
            account => new RecordsAfterItsMarker(account),
            "Section 3.2: a process records its own state before it sends anything that comes after its marker.", SnapshotProperties.RecordedTotal),
        Of(
            account => new SendsNoMarkers(account), "Section 3.3: the algorithm terminates because each process gets a marker on each of its channels.",
            SnapshotProperties.SnapshotsComplete),
        Of(
            account => new FindsNoWorkInChannels(account),
            "Section 5: a stable property of the recorded state still holds now, because that state includes the channels.",
            SnapshotProperties.StableProperty, spends: 2) with
        {
            Check = new("nodes=2 money=1 rich=1 transfers=1 snapshots=2 spends=1 collect=0"),
            Simulate = new("nodes=2 money=1 transfers=20 snapshots=50 spends=20"),
        },
        Of(
            account => new RecordsPastTheMarker(account),
            "Section 3.2, Marker-Receiving Rule: the recording of a channel ends at its marker.", SnapshotProperties.RecordedTotal) with
        {
            Simulate = new("money=100 rate=200 snapshots=20 collect=0"),
        },
    ];

    private static Mutant Of<T>(Func<AccountOptions, T> process, string givesUp, string breaks, int spends = 0)
        where T : Account =>
        Mutant.Of<T>(
            SnapshotScenario.Family.WithDefault("spends", spends), givesUp, [breaks],
            given => SnapshotScenario.Of(SnapshotScenario.OptionsOf(given), account => RoleBinding.Of(process(account)))) with
        {
            Check = new("nodes=2 snapshots=1 collect=0"),
            Simulate = new("money=100 rate=200 snapshots=20"),
        };

    /// <summary>
    /// Records its state at once and sends its markers a while later: what it sends between is counted twice.
    /// </summary>
    private sealed class SendsBeforeMarker(AccountOptions options) : ChandyLamportProcess(options)
    {
        private const string Later = "markers";

        public override AccountState Expire(AccountState state, Timer timer, Turn<BankMessage> turn)
        {
            if (!timer.Name.StartsWith(Later, StringComparison.Ordinal))
            {
                return base.Expire(state, timer, turn);
            }

            base.SendMarkers(IdIn(timer.Name), turn);
            return state;
        }

        protected override void SendMarkers(SnapshotId snapshot, Turn<BankMessage> turn) =>
            turn.Start(Timer.Fixed($"{Later} {snapshot}", TimeSpan.FromMilliseconds(20)));
    }

    /// <summary>Takes every channel for empty.</summary>
    private class DropsChannelState(AccountOptions options) : ChandyLamportProcess(options)
    {
        protected override LocalSnapshot InChannel(LocalSnapshot part, NodeId channel, long amount) => part;
    }

    private sealed class FindsNoWorkInChannels(AccountOptions options) : DropsChannelState(options);

    /// <summary>
    /// Sends its markers at once and records its state a while later: what it sends between is counted nowhere.
    /// </summary>
    private sealed class RecordsAfterItsMarker(AccountOptions options) : ChandyLamportProcess(options)
    {
        private const string Later = "record";

        public override AccountState Expire(AccountState state, Timer timer, Turn<BankMessage> turn)
        {
            if (!timer.Name.StartsWith(Later, StringComparison.Ordinal))
            {
                return base.Expire(state, timer, turn);
            }

            var snapshot = IdIn(timer.Name);
            var part = state.Disk.Parts[snapshot].Close(turn.Self.Node) with { State = state.Disk.Balance };
            return Collector.Update(state, snapshot, part, turn);
        }

        /// <summary>The part stays open, as if by a channel from the process to itself, until the state is in it.</summary>
        protected override AccountState Record(
            AccountState state, SnapshotId snapshot, NodeId? markerCameOn, Turn<BankMessage> turn)
        {
            SendMarkers(snapshot, turn);
            turn.Start(Timer.Fixed($"{Later} {snapshot}", TimeSpan.FromMilliseconds(20)));
            var open = markerCameOn is { } channel ? Options.Incoming.Remove(channel) : Options.Incoming;
            return state.WithPart(snapshot, LocalSnapshot.Begin(state.Disk.Balance, open.Add(turn.Self.Node)));
        }

        /// <summary>What comes before the state is recorded is in the state; it is right in this.</summary>
        protected override LocalSnapshot InChannel(LocalSnapshot part, NodeId channel, long amount) =>
            part.Open.Except(Options.Incoming).IsEmpty ? base.InChannel(part, channel, amount) : part;
    }

    /// <summary>Also records what arrives on a closed channel, which its sender has counted already.</summary>
    private sealed class RecordsPastTheMarker(AccountOptions options) : ChandyLamportProcess(options)
    {
        public override AccountState Receive(AccountState state, Address sender, BankMessage message, Turn<BankMessage> turn)
        {
            if (message is BankMessage.Transfer(var amount))
            {
                foreach (var (snapshot, part) in state.Disk.Parts.Where(pair => !pair.Value.Open.Contains(sender.Node)))
                {
                    state = state.WithPart(snapshot, InChannel(part, sender.Node, amount));
                }
            }

            return base.Receive(state, sender, message, turn);
        }
    }

    private sealed class SendsNoMarkers(AccountOptions options) : ChandyLamportProcess(options)
    {
        protected override void SendMarkers(SnapshotId snapshot, Turn<BankMessage> turn)
        {
        }
    }

    private static SnapshotId IdIn(string timer)
    {
        var (initiator, number) = timer.Split(' ')[1].Split('#') is [var by, var count] ? (by, count) : ("", "0");
        return new SnapshotId(new NodeId(initiator), int.Parse(number, System.Globalization.CultureInfo.InvariantCulture));
    }
}
