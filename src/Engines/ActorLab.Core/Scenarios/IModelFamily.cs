namespace ActorLab.Core;

/// <summary>Models over shared variables, for <see cref="Algorithm.Models"/>: a <c>ModelFamily</c> or a <c>LockModel</c>.</summary>
public interface IModelFamily
{
    string Name { get; }

    /// <summary>The code that builds a model.</summary>
    Delegate Build { get; }
}
