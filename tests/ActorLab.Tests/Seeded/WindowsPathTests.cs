using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>Where the virtual disk keeps its copy of a file on Windows.</summary>
public sealed class WindowsPathTests
{
    [Theory]
    [InlineData(@"C:\", @"T:\disk\C\")]
    [InlineData(@"D:\a\b", @"T:\disk\D\a\b")]
    [InlineData(@"\\?\C:\a", @"T:\disk\C\a")]
    [InlineData(@"\\.\C:\a", @"T:\disk\C\a")]
    [InlineData(@"\??\C:\a", @"T:\disk\C\a")]
    [InlineData(@"\\host\share\a", @"T:\disk\UNC\host\share\a")]
    [InlineData(@"\\?\unc\host\share\a", @"T:\disk\UNC\host\share\a")]
    public void Every_form_of_a_path_has_its_copy_below_the_disk(string path, string copy)
    {
        Assert.False(WindowsPaths.IsStream(path));
        Assert.Equal(copy, WindowsPaths.Below(@"T:\disk", WindowsPaths.WithoutPrefix(path)));
    }

    [Theory]
    [InlineData(@"\\.\C:")]
    [InlineData(@"\\.\PhysicalDrive0")]
    [InlineData(@"\\?\Volume{1}\a")]
    public void A_raw_disk_or_a_volume_is_refused(string path)
    {
        Assert.False(WindowsPaths.IsStream(path));
        Assert.Throws<IOException>(() => WindowsPaths.Below(@"T:\disk", WindowsPaths.WithoutPrefix(path)));
    }

    [Theory]
    [InlineData(@"\\.\nul")]
    [InlineData(@"\\.\pipe\a")]
    public void A_device_that_stores_nothing_needs_no_copy(string path) => Assert.True(WindowsPaths.IsStream(path));
}
