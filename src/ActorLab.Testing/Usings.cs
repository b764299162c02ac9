// Akka and the base library have types of these names too; here they are always the lab's own.
global using Xunit;
global using AkkaAddress = Akka.Actor.Address;
global using AkkaCluster = Akka.Cluster.Cluster;
#if XUNIT3
global using XunitTestKit = Akka.TestKit.Xunit.TestKit;
#else
global using Xunit.Abstractions;
global using XunitTestKit = Akka.TestKit.Xunit2.TestKit;
#endif
