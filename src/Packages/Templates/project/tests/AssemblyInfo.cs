// Clusters that run at the same time starve each other's failure detectors.
[assembly: CollectionBehavior(CollectionBehavior.CollectionPerAssembly)]
