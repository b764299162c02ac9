create table sent (number bigint primary key);

-- The columns that Quartz reads and writes.
create table qrtz_job_details (sched_name text, job_name text, job_group text, description text, job_class_name text, is_durable
  bool, is_nonconcurrent bool, is_update_data bool, requests_recovery bool, job_data bytea, primary key (sched_name, job_name,
  job_group));
create table qrtz_triggers (sched_name text, trigger_name text, trigger_group text, job_name text, job_group text, description
  text, next_fire_time bigint, prev_fire_time bigint, priority integer, trigger_state text, trigger_type text, start_time bigint,
  end_time bigint, calendar_name text, misfire_instr smallint, misfire_orig_fire_time bigint, execution_group varchar(200),
  preferred_node varchar(200), preferred_node_auto bool not null default false, job_data bytea, primary key (sched_name,
  trigger_name, trigger_group));
create table qrtz_simple_triggers (sched_name text, trigger_name text, trigger_group text, repeat_count bigint, repeat_interval
  bigint, times_triggered bigint, primary key (sched_name, trigger_name, trigger_group));
create table qrtz_simprop_triggers (sched_name text, trigger_name text, trigger_group text, str_prop_1 text, str_prop_2 text,
  str_prop_3 text, int_prop_1 integer, int_prop_2 integer, long_prop_1 bigint, long_prop_2 bigint, dec_prop_1 numeric, dec_prop_2
  numeric, bool_prop_1 bool, bool_prop_2 bool, time_zone_id text);
create table qrtz_cron_triggers (sched_name text, trigger_name text, trigger_group text, cron_expression text, time_zone_id text);
create table qrtz_blob_triggers (sched_name text, trigger_name text, trigger_group text, blob_data bytea);
create table qrtz_calendars (sched_name text, calendar_name text, calendar bytea);
create table qrtz_paused_trigger_grps (sched_name text, trigger_group text);
create table qrtz_fired_triggers (sched_name text, entry_id text, trigger_name text, trigger_group text, instance_name text,
  fired_time bigint, sched_time bigint, priority integer, state text, job_name text, job_group text, is_nonconcurrent bool,
  requests_recovery bool, execution_group varchar(200), primary key (sched_name, entry_id));
create table qrtz_scheduler_state (sched_name text, instance_name text, last_checkin_time bigint, checkin_interval bigint, primary
  key (sched_name, instance_name));
create table qrtz_locks (sched_name text, lock_name text, primary key (sched_name, lock_name));
