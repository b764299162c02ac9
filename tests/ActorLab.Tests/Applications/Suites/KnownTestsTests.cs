using ActorLab.Applications;
using ActorLab.Checking;

namespace ActorLab.Tests.Applications;

public sealed class KnownTestsTests
{
    [Fact]
    public void The_list_that_was_written_excuses_only_its_tests_and_none_that_always_fails()
    {
        var file = Path.GetTempFileName();
        TestVerdict[] listed = [Test("Flaky(a: 1) #2", TestStatus.Flaky), Test("Udp", TestStatus.NotSimulated)];
        KnownTests.Write(file, [.. listed, Test("Later", TestStatus.Stable)]);
        File.WriteAllText(file, File.ReadAllText(file).ReplaceLineEndings("\r\n"), System.Text.Encoding.Unicode);
        var known = KnownTests.Read(file);
        File.Delete(file);

        Assert.Equal([VerdictKind.Holds, VerdictKind.NotJudged], listed.Select(test => known.Mark(test).Counts));
        Assert.Equal(VerdictKind.Violated, known.Mark(Test("Later", TestStatus.Flaky)).Counts);
        Assert.Equal(VerdictKind.Violated, known.Mark(Test("Udp", TestStatus.AlwaysFailing)).Counts);
    }

    private static TestVerdict Test(string name, TestStatus status) => new(name, "Tests", status, "It has\ntwo lines.");
}
