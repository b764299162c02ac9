using ActorLab.Core;
using static ActorLab.Algorithms.ByzantineGenerals.GeneralsMessage;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Wrong variants of a loyal general of signed messages.</summary>
public static class SignedMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of((council, keys, own) => new BelievesAnySignature(council, keys, own), "A4: a loyal general's signature cannot be forged, and anyone can verify it.", "IC2"),
        Of(
            (council, keys, own) => new OverlooksSurplusSignatures(council, keys, own),
            "Section 4: a message v:0:j1:..:jk has the signatures of those on its path, and no others.", "IC1"),
        Of((council, keys, own) => new PassesNothingOn(council, keys, own), "SM(m), step 2: a lieutenant passes on each order that is new to him.", "IC1"),
        Of((council, keys, own) => new KeepsToHisOwnOrder(council, keys, own), "SM(m), step 3: a lieutenant with two conflicting orders obeys neither.", "IC1"),
    ];

    private static Mutant Of<T>(Func<Council, PublicKeys, Signer, T> loyal, string givesUp, string breaks)
        where T : SignedGeneral =>
        Mutant.Of<T>(
            SignedScenario.Family, givesUp, [breaks],
            given => DecisionRules.Unstated(SignedScenario.Of(
                SignedScenario.OptionsOf(given), given.IsOn("forge"), (council, keys, own) => loyal(council, keys, own))));

    private sealed class BelievesAnySignature(Council council, PublicKeys keys, Signer own) : SignedGeneral(council, keys, own)
    {
        protected override NodeId? ForgedIn(Signed signed) => null;
    }

    private sealed class OverlooksSurplusSignatures(Council council, PublicKeys keys, Signer own) : SignedGeneral(council, keys, own)
    {
        protected override NodeId? ForgedIn(Signed signed) =>
            base.ForgedIn(signed with { Signatures = signed.Signatures.Take(signed.Path.Count) });
    }

    private sealed class PassesNothingOn(Council council, PublicKeys keys, Signer own) : SignedGeneral(council, keys, own)
    {
        protected override void Relay(Signed signed, Turn<GeneralsMessage> turn)
        {
        }
    }

    private sealed class KeepsToHisOwnOrder(Council council, PublicKeys keys, Signer own) : SignedGeneral(council, keys, own)
    {
        protected override string Choice(Map<string, RelayPath> signed) =>
            signed.FirstOrDefault(order => order.Value.Count == 1).Key ?? base.Choice(signed);
    }
}
