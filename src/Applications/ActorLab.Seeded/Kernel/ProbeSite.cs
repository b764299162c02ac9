using System.Globalization;

namespace ActorLab.Seeded;

/// <summary>What happens at a probe in the user's code, and which values its <see cref="ProbeFollower"/> gets.</summary>
public enum ProbeKind
{
    /// <summary>A method begins. The values are its arguments.</summary>
    Entry,

    /// <summary>A method is about to be called. The values are the object that is called, or null, and then the arguments.</summary>
    Call,

    /// <summary>An <c>await</c> begins. The follower hears no values, when the method goes on.</summary>
    Await,

    /// <summary>The same, for the next item of a channel or of another asynchronous stream.</summary>
    AwaitItem,

    /// <summary>A <c>catch</c> block begins. The value is the exception.</summary>
    Catch,

    /// <summary>An exception leaves an asynchronous method. The value is the exception.</summary>
    Failure,

    /// <summary>The <c>ExecuteAsync</c> of a background service returns.</summary>
    ServiceEnd,
}

/// <summary>What the code does with the task that a call returns.</summary>
public enum TaskUse
{
    NoTask,
    Awaited,
    Dropped,

    /// <summary>It is returned, stored or passed on.</summary>
    Kept,
}

/// <summary>A probe in the user's code. It is compiled into that code as a text.</summary>
/// <param name="Kind">What happens there.</param>
/// <param name="Method">The method that it is in, such as <c>Hits.Add</c>; empty for top-level statements.</param>
/// <param name="Line">Its line.</param>
public sealed record ProbeSite(ProbeKind Kind, string Method, SourceLine Line)
{
    /// <summary>Stands before the name of a parameter that need not be shown: an optional one, or the first of an extension.</summary>
    public const char Optional = '?';

    private const char Gap = '\u001f';

    /// <summary>Of a call: the method that is called, such as <c>Props.Create&lt;Basket&gt;</c>.</summary>
    public string Callee { get; init; } = "";

    /// <summary>The name of each argument; empty if it is not known.</summary>
    public IReadOnlyList<string> Parameters { get; init; } = [];

    public TaskUse Use { get; init; }

    public static ProbeSite Parse(string text)
    {
        var parts = text.Split(Gap);
        return new((ProbeKind)Number(parts[0]), parts[1], new(parts[2], Number(parts[3])))
        {
            Callee = parts[4],
            Use = (TaskUse)Number(parts[5]),
            Parameters = parts[6..],
        };

        static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);
    }

    public override string ToString() =>
        string.Join<object>(Gap, [(int)Kind, Method, Line.File, Line.Line, Callee, (int)Use, .. Parameters]);
}

/// <summary>Hears the values at a probe. They are collected only if there is a follower, and so only in a traced run.</summary>
/// <param name="Hears">See <see cref="ProbeKind"/>. A value that cannot be boxed is null.</param>
/// <param name="Returns">Of a call: gets what it returns, or no value. It is not called if the call throws.</param>
public sealed record ProbeFollower(Action<object?[]> Hears, Action<object?[]>? Returns = null);
