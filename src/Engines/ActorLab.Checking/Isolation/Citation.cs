using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A step that an explanation refers to.</summary>
/// <param name="Transaction">An index into the history.</param>
/// <param name="Step">One of its steps.</param>
/// <param name="Positions">For the read of a list, the elements that matter.</param>
public sealed record Citation(int Transaction, TxnStep Step, Seq<int> Positions)
{
    public override string ToString() => $"{Anomaly.NameOf(Transaction)} {Step.ToString(Positions)}";
}
