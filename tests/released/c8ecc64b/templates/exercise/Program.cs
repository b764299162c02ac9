return await Exercise.Run(args, "mutex", Solution.RoleAt);
