using ActorLab.Controller;

namespace ActorLab.Lab;

/// <summary>What <c>lab up</c> gives a lab to start with.</summary>
/// <param name="View">Shows the progress.</param>
/// <param name="OpenConsole">Makes the console's port answer.</param>
/// <param name="Warn">Shows and logs a warning, during the launch or later.</param>
/// <param name="MajorityIsEnough">See <see cref="StartOptions.MajorityIsEnough"/>.</param>
internal sealed record LaunchRequest(ILaunchView View, Func<Task> OpenConsole, Action<string> Warn, bool MajorityIsEnough);
