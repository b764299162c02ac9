using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Puts the contents of files in the place of their names, before a call is sent.</summary>
public static class FileArguments
{
    /// <exception cref="BadInput">A file cannot be read, is too large, or is no text.</exception>
    public static Call Read(Call call, PaletteSet palettes)
    {
        var files = palettes.Find(call.Palette, call.Command).Command.Parameters.Where(parameter => parameter.Kind == ParameterKind.File).ToList();
        if (files.Count == 0)
        {
            return call;
        }

        var arguments = call.Arguments.ToDictionary(StringComparer.Ordinal);
        foreach (var parameter in files.Where(parameter => arguments.ContainsKey(parameter.Name)))
        {
            arguments[parameter.Name] = [.. arguments[parameter.Name].Select(path => TextOf(path, parameter))];
        }

        return call with { Arguments = arguments };
    }

    private static string TextOf(string path, Parameter parameter)
    {
        var shown = SafeText.Shorten(path, 200);
        try
        {
            return TextFile.Read(path, parameter.MaxBytes);
        }
        catch (FormatException e)
        {
            throw new BadInput($"{shown} cannot be sent as {parameter.Shown}. {e.Message}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new BadInput($"{shown} cannot be read: {SafeText.Shorten(e.Message, 300)}");
        }
    }
}
