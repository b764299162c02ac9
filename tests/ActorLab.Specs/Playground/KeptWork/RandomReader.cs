using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground.KeptWork;

/// <summary>
/// A reader who works, reloads, opens tabs and replaces work at random, with a model of what must not be lost. The model knows what each
/// tab showed, and which work has left the screen. The first must still be shown, and the second must open under "Your work".
/// </summary>
/// <param name="home">A page that stays open, since the browser's profile ends with it.</param>
/// <param name="site">The playground's address.</param>
/// <param name="desks">Where the reader works.</param>
/// <param name="random">Draws the actions.</param>
/// <param name="log">Gets each action before it is taken.</param>
internal sealed class RandomReader(IPage home, string site, Desk[] desks, Random random, Action<string> log)
{
    private const int MaxTabs = 2;

    private readonly List<Tab> _tabs = [];
    private readonly Dictionary<Desk, string[]> _newest = [];
    private readonly List<(Desk Desk, string[] Work)> _replaced = [];
    private Tab _tab = null!;
    private int _opened;

    public async Task Play(int actions)
    {
        await OpenTab(desks[random.Next(desks.Length)]);
        for (var action = 0; action < actions; action++)
        {
            var act = Draw();
            log($"tab {_tab.Number} at {_tab.Desk.Address[..Math.Min(30, _tab.Desk.Address.Length)]}: {act.Method.Name}");
            await act();
        }

        await FindAllReplacedWork();
    }

    /// <summary>A tab in which nothing can be lost yet mostly works.</summary>
    private Func<Task> Draw()
    {
        (int Weight, Func<Task> Act)[] choices =
        [
            (_tab.Worked.ContainsKey(_tab.Desk) ? 3 : 25, Work), (3, Reload), (2, OpenTab), (_tabs.Count > 1 ? 2 : 0, SwitchTab),
            (3, FollowLink), (2, Replace), (_tab.Desk is RunDesk ? 4 : 0, Check), (1, OpenVersion),
        ];
        var weighted = choices.SelectMany(choice => Enumerable.Repeat(choice.Act, choice.Weight)).ToList();
        return weighted[random.Next(weighted.Count)];
    }

    private async Task Work()
    {
        await _tab.Desk.Work(_tab.Page, random);
        _tab.Worked[_tab.Desk] = await NoteChange();
    }

    private async Task Reload()
    {
        await _tab.Page.ReloadAsync();
        await Arrive(_tab.Desk.Resumes == Resumes.AnyTab ? Resumed() : _tab.Shown);
    }

    /// <summary>Half of the new tabs show the same address.</summary>
    private Task OpenTab() => OpenTab(random.Next(2) == 0 ? _tab.Desk : desks[random.Next(desks.Length)]);

    private async Task OpenTab(Desk desk)
    {
        if (_tabs.Count == MaxTabs)
        {
            await Close(_tabs.First(tab => tab != _tab));
        }

        _tab = new Tab(++_opened, await home.OpenTab(site + desk.Address)) { Desk = desk };
        _tabs.Add(_tab);
        await Arrive(Resumed());
    }

    private async Task SwitchTab()
    {
        _tab = _tabs.Find(tab => tab != _tab) ?? _tab;
        await _tab.Page.BringToFrontAsync();
        await Arrive(_tab.Shown);
    }

    /// <summary>The link may be the one that is open, or one that was open earlier.</summary>
    private async Task FollowLink()
    {
        if (_tab.Desk.Resumes == Resumes.Nothing)
        {
            GiveUp(_tab, _tab.Desk);
        }

        _tab.Desk = desks[random.Next(desks.Length)];
        await _tab.Page.Visit("#puzzles");
        await _tab.Page.Shows(".puzzles");
        await _tab.Page.Visit(_tab.Desk.Address);
        await Arrive(Resumed());
    }

    private async Task Replace()
    {
        GiveUp(_tab, _tab.Desk);
        await _tab.Desk.Replace(_tab.Page, random);
        await NoteChange();
    }

    private async Task Check()
    {
        await ((RunDesk)_tab.Desk).Check(_tab.Page);
        await Arrive(_tab.Shown);
    }

    private async Task OpenVersion()
    {
        if (await TryToOpenVersion(random.Next))
        {
            GiveUp(_tab, _tab.Desk);
            await NoteChange();
        }
    }

    /// <summary>Closes all tabs. A new one must then find each piece of work whole, in one version.</summary>
    private async Task FindAllReplacedWork()
    {
        while (_tabs.Count > 0)
        {
            await Close(_tabs[0]);
        }

        foreach (var owed in _replaced.Where(replaced => replaced.Desk.Kind is not null).GroupBy(replaced => replaced.Desk).ToList())
        {
            log($"{owed.Count()} versions are owed at {owed.Key.Address}");
            await OpenTab(owed.Key);
            var missing = owed.Select(replaced => replaced.Work).Where(work => !work.All(_tab.Shown.Contains)).ToList();

            // An opened version moves to the top of the list, so the last one is the next to try. The one that is shown has no button.
            for (var opened = 0; missing.Count > 0; opened++)
            {
                var isOpened = await TryToOpenVersion(count => opened <= count ? count - 1 : -1);
                Assert.True(isOpened, $"Lost: {string.Join('\n', missing[0])}");
                var shown = await NoteChange();
                missing.RemoveAll(work => work.All(shown.Contains));
            }
        }
    }

    /// <param name="choose">Given the number of versions that can be opened, it gives the index of one, or -1.</param>
    private async Task<bool> TryToOpenVersion(Func<int, int> choose)
    {
        var page = _tab.Page;
        if (!await page.IsVisibleAsync(".your-work"))
        {
            return false;
        }

        await page.Press("Your work");
        await page.Shows("dialog h2", "Your work");
        var versions = page.Locator($"dialog .scroll > .versions > [data-kind='{_tab.Desk.Kind}'] button:text-is('Open')");
        var count = await versions.CountAsync();
        var chosen = count > 0 ? choose(count) : -1;
        await (chosen < 0 ? page.Keyboard.PressAsync("Escape") : versions.Nth(chosen).ClickAsync());
        return chosen >= 0;
    }

    private string[]? Resumed() => _tab.Desk.Resumes switch
    {
        Resumes.AnyTab => _tab.Own.GetValueOrDefault(_tab.Desk) ?? _newest.GetValueOrDefault(_tab.Desk),
        Resumes.OwnTab => _tab.Own.GetValueOrDefault(_tab.Desk),
        _ => null,
    };

    /// <param name="expected">Null if the page may show anything.</param>
    private async Task Arrive(string[]? expected)
    {
        _tab.Shown = await _tab.Desk.Read(_tab.Page);
        if (expected is not null)
        {
            Assert.Equal(expected, _tab.Shown);
        }
    }

    private async Task<string[]> NoteChange() =>
        _tab.Own[_tab.Desk] = _newest[_tab.Desk] = _tab.Shown = await _tab.Desk.Read(_tab.Page);

    private void GiveUp(Tab tab, Desk desk)
    {
        if (tab.Worked.Remove(desk, out var work))
        {
            _replaced.Add((desk, work));
        }
    }

    private async Task Close(Tab tab)
    {
        foreach (var desk in desks)
        {
            GiveUp(tab, desk);
        }

        _tabs.Remove(tab);
        await tab.Page.CloseAsync();
    }

    private sealed record Tab(int Number, IPage Page)
    {
        public required Desk Desk { get; set; }

        public string[] Shown { get; set; } = [];

        /// <summary>What it showed after its last change at each desk.</summary>
        public Dictionary<Desk, string[]> Own { get; } = [];

        /// <summary>The same for the reader's own work that nothing has replaced yet.</summary>
        public Dictionary<Desk, string[]> Worked { get; } = [];
    }
}
