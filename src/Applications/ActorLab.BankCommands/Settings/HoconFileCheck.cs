using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.BankCommands;

/// <summary>Checks a file of settings for the bank before any process starts.</summary>
internal static class HoconFileCheck
{
    private const int MaxBytes = 400_000;

    /// <summary>Returns a warning for each unknown key of Akka.Cluster. Only the syntax of a file with includes is checked.</summary>
    /// <exception cref="BadInput">The file cannot be read, is not well-formed, or has a value that Akka.Cluster refuses.</exception>
    public static List<string> Run(string file)
    {
        var name = SafeText.Shorten(file, 200);
        var text = TextFile.Read(file, MaxBytes);
        try
        {
            var outline = new HoconOutline(HoconText.In(text), mayInclude: true);
            if (outline.Hints is [var slip, ..])
            {
                throw HoconText.Mistake(slip.Line, slip.Clause);
            }

            if (outline.HasIncludes)
            {
                return [];
            }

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
}
