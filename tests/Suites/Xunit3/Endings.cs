using Xunit;

namespace Suite.Endings;

/// <summary>The endings that xunit 2 lacks.</summary>
public sealed class OfVersion3
{
    public static bool IsTrue => true;

    [Fact]
    public void Leaves_itself_out() => Assert.SkipWhen(IsTrue, "at run time");

    [Fact(Skip = "by a property", SkipWhen = nameof(IsTrue))]
    public void Is_left_out_by_a_property() => Assert.Fail();

    [Fact(SkipExceptions = [typeof(NotSupportedException)])]
    public void Is_left_out_by_an_exception() => throw new NotSupportedException();

    [Fact(Explicit = true)]
    public void Is_explicit() => Assert.Fail();

    [Fact]
    public void Warns() => TestContext.Current.AddWarning("only a warning");

    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(Plain.NoRows), MemberType = typeof(Plain))]
    public void May_have_no_rows(int row) => Assert.Equal(0, row);
}
