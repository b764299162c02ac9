using System.CommandLine;

namespace ActorLab.Workbench;

/// <summary>Work that can be cut into ranges of items.</summary>
/// <param name="Count">How many items.</param>
/// <param name="MaxPerJob">How many of them one job may have.</param>
/// <param name="JobOf">The job for the items from one on, and their number.</param>
/// <param name="Collect">Takes the result of the job that began with an item. Calls come one at a time.</param>
public sealed record DivisibleWork<TJob, TResult>(int Count, int MaxPerJob, Func<int, int, TJob> JobOf, Action<int, TResult> Collect);

/// <summary>Has this machine and others do the work.</summary>
/// <returns>How many items were under way when it was stopped.</returns>
public delegate int ShareWork<TJob, TResult>(DivisibleWork<TJob, TResult> work, int threads, CancellationToken stopped);

/// <summary>The <c>--spread</c> of a command. The workbench knows no other machines, so its program brings this.</summary>
/// <param name="Options">The switches.</param>
/// <param name="Read">Null without <c>--spread</c>. Its second argument is a sentence if this command line cannot be spread.</param>
public sealed record SpreadSwitch<TJob, TResult>(IEnumerable<Option> Options, Func<ParseResult, string?, ShareWork<TJob, TResult>?> Read);
