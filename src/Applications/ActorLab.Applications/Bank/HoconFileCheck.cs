using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>Checks a file of settings for the bank before any process starts.</summary>
public static class HoconFileCheck
{
    private const int MaxBytes = 400_000, MaxDepth = 10;

    /// <summary>Returns a warning for each unknown key of Akka.Cluster. Only the syntax of a file with includes is checked.</summary>
    /// <exception cref="BadInput">The file cannot be read, is not well-formed, or has a value that Akka.Cluster refuses.</exception>
    public static List<string> Run(string file)
    {
        var name = SafeText.Shorten(file, 200);
        var outline = OutlineOf(file, depth: 0);
        if (outline.Includes.Count > 0)
        {
            return [];
        }

        try
        {
            var settings = HoconSetting.AllIn(outline).FindAll(setting => HoconOutline.IsIn(setting.Key, "akka.cluster"));
            SettingValues.Require(settings, leaseless: "the bank");
            return settings.FindAll(setting => !AkkaKeys.IsKnown(setting.Path)).ConvertAll(setting =>
                $"{name}, line {setting.Line}: {SafeText.Shorten(setting.Path, 200)} is unknown. {AkkaKeys.Suggestion(setting.Path)}");
        }
        catch (BadInput mistake)
        {
            throw new BadInput($"{name}: {mistake.Message}");
        }
    }

    /// <summary>Checks the syntax of a file, and of those that it includes.</summary>
    private static HoconOutline OutlineOf(string file, int depth)
    {
        try
        {
            var outline = HoconOutline.WithoutSlips(HoconText.In(TextFile.Read(file, MaxBytes)));
            if (depth == MaxDepth)
            {
                throw new BadInput($"It includes itself, or includes are nested more than {MaxDepth} deep.");
            }

            outline.Includes.ForEach(name => OutlineOf(Path.Combine(Path.GetDirectoryName(file)!, name), depth + 1));
            return outline;
        }
        catch (Exception e) when (e is BadInput or IOException or FormatException)
        {
            throw new BadInput($"{SafeText.Shorten(depth == 0 ? file : Path.GetFileName(file), 200)}: {e.Message}");
        }
    }
}
