using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>Turns the exceptions with which the engines refuse a user's input into <see cref="BadInput"/>.</summary>
internal static class BadInputs
{
    /// <exception cref="BadInput">The work threw a <see cref="FormatException"/>.</exception>
    public static T FromFormat<T>(Func<T> work) => From(work, error => error is FormatException);

    /// <exception cref="BadInput">The work threw a <see cref="FormatException"/> or an <see cref="ArgumentException"/>.</exception>
    public static T FromFormatOrArgument<T>(Func<T> work) => From(work, error => error is FormatException or ArgumentException);

    /// <exception cref="BadInput">The work threw an exception that <paramref name="isRefusal"/> accepts.</exception>
    public static T From<T>(Func<T> work, Func<Exception, bool> isRefusal)
    {
        try
        {
            return work();
        }
        catch (Exception error) when (isRefusal(error))
        {
            throw new BadInput(error.Message);
        }
    }
}
