return await Exercise.Run(args, "causal-broadcast", Solution.RoleAt);
