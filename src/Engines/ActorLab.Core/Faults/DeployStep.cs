namespace ActorLab.Core;

/// <summary>What an orchestrator does in a <see cref="FaultAction.Deploy"/>. No value is 0, so a plan must name one.</summary>
public enum DeployStep
{
    /// <summary>Replaces every node, beginning with this one. Each stops once its successor is up on another address.</summary>
    Roll = 1,

    /// <summary>Starts a second node like this one.</summary>
    ScaleUp,

    /// <summary>Stops the node that <see cref="ScaleUp"/> has added. Every later step does that first, too.</summary>
    ScaleDown,

    /// <summary>Stops this node for good.</summary>
    Leave,

    /// <summary>Kills this node for good.</summary>
    Lose,

    /// <summary>Forms the cluster anew, with this node first, the others in any order, and a fault meanwhile. Only at time 0.</summary>
    Form,

    /// <summary>Like <see cref="Roll"/>, from the old build to the new one.</summary>
    Upgrade,

    /// <summary>Like <see cref="Roll"/>, from the new build to the old one.</summary>
    RollBack,
}
