using Xunit;

namespace Suite;

/// <summary>Its rows have other names each time they are listed.</summary>
public sealed class RandomRows
{
    public static TheoryData<string, bool> Ids => new() { { $"{Guid.NewGuid()}", true }, { $"{Guid.NewGuid()}", false } };

    [Theory]
    [MemberData(nameof(Ids))]
    public void Only_the_first_passes(string id, bool isFirst) => Assert.True(isFirst, id);
}
