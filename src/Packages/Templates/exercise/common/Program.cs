return await Exercise.Run(args, "TASK_NAME", Solution.RoleAt);
