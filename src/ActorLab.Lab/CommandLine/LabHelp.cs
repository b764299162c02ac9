namespace ActorLab.Lab;

/// <summary>What <c>lab --help</c> prints. It fits one screen, and scripts read the commands from it, a line each.</summary>
internal static class LabHelp
{
    public const string Text = """
        ActorLab: run distributed systems, break them, and see whether their guarantees held.

        Run and break the classic algorithms:
          lab play                                every algorithm, in your browser
          lab up                                  five nodes run Raft, and a prompt opens
          lab learn raft                          a guided lesson; lab learn lists them

        Find the bug in your own Akka.NET cluster:
          lab simulate --app src/MyShop --for 5m  deterministic simulation testing
          lab simulate --tests tests/MyShop.Tests which of your tests are flaky, and why

        Commands:
          up                                      start nodes as processes, and open the console
          join                                    add this machine to a lab on another one
          down                                    stop a lab
          status                                  show a running lab
          pbm                                     the console of a running lab
          play                                    serve the playground
          learn                                   take a guided lesson
          check                                   explore every reachable state
          describe                                generate a first test of your application
          simulate                                run a deterministic simulation under faults
          test                                    run real processes under faults, and check them
          maelstrom                               test a program in any language
          glomers                                 take the Gossip Glomers challenges
          replay                                  run a failure again
          replay-game                             play token games for snapshots
          mutants                                 break algorithms on purpose
          diagram                                 draw a run
          judge                                   check a recorded history
          grade                                   grade an exercise
          bench                                   measure the lab
          experiment                              run a measurement that an algorithm brings

        Options:
          -?, -h, --help                          this text; after a command, its own help
          --version

        Exit code: 0 done or holds; 1 failed or broken; 2 bad input; 3 undecided.
        """;
}
