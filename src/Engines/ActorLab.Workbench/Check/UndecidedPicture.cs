using ActorLab.Checking;
using ActorLab.Checking.Kernel;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The picture of FLP's endless run, which says that nobody decides and shows the valency after each step.</summary>
internal static class UndecidedPicture
{
    public static Picture Of(Picture plain, Scenario scenario, Story story)
    {
        var figures = new Lazy<List<Seq<Core.Figures.Figure>>>(() =>
        {
            using var map = ValencyMap.Of(scenario);
            var way = map?.Follow(map.MovesOf(story)) ?? [];
            return [.. way.Select((_, step) => new ValencyFigures(map!).At(way[..(step + 1)]))];
        });
        return plain with
        {
            Title = $"{plain.Title}: a fair run that never decides",
            FiguresOfStep = step => figures.Value.ElementAtOrDefault((int)step),
        };
    }
}
