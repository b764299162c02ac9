using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace ActorLab.Core;

/// <summary>
/// Assertions that are checked in every host. Use them for what the algorithm guarantees, never to validate outside input.
/// </summary>
public static class Invariant
{
    /// <summary>Asserts that <paramref name="condition"/> is true. <paramref name="claim"/> says in words what it guarantees.</summary>
    /// <exception cref="InvariantViolation">The condition is false.</exception>
    public static void Require(
        [DoesNotReturnIf(false)] bool condition,
        string claim,
        [CallerArgumentExpression(nameof(condition))] string? expression = null)
    {
        if (!condition)
        {
            throw new InvariantViolation($"{claim} ({expression})");
        }
    }
}

/// <summary>Thrown when a role reaches a state that its algorithm rules out.</summary>
public sealed class InvariantViolation(string claim) : Exception(claim);
