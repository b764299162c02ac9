global using ActorLab.Testing;
global using Xunit;
