namespace ActorLab.Lab;

/// <summary>What <c>lab --help</c> prints. It fits one screen, so each command's own help has the details.</summary>
internal static class LabHelp
{
    public const string Text = """
        ActorLab: run distributed systems, break them, and see whether their guarantees held.

        Run and break the classic algorithms:
          lab up                                  five nodes run Raft, and a prompt opens
          lab learn raft                          a guided lesson; lab learn lists them

        Find the bug in your own Akka.NET cluster:
          lab simulate --app src/MyShop --for 5m  storms from seeds; a failure ends at your line
          lab simulate --tests tests/MyShop.Tests which of your tests are flaky, and why

        Commands, each with a --help of its own:
          up, down, status, pbm, join             a lab on real processes, and its console
          check, simulate, test                   every state; runs from seeds; processes under faults
          replay, diagram, judge                  run a failure again; draw it; judge a recorded history
          learn, grade, mutants, replay-game      lessons, exercises, and algorithms broken on purpose
          maelstrom, glomers                      your program, in any language
          bench, experiment                       measurements

        Options:
          -?, -h, --help                          this text
          --version

        Exit code: 0 done or holds; 1 failed or broken; 2 bad input; 3 undecided.
        """;
}
