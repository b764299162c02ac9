#!/bin/bash
# make.sh CHECKOUT: run in an empty folder, with a build of the release.
set -u
lab=$1/src/ActorLab.Lab/bin/Debug/net10.0/lab
pbm=${PBM:-$1/src/ActorLab.Pbm/bin/Debug/net10.0/pbm}
work=$(mktemp -d)
export XDG_RUNTIME_DIR=$work TMPDIR=$work
trap '"$lab" down --data "$work/lab" > /dev/null 2>&1; rm -rf "$work"' EXIT

"$lab" simulate termination:looks-at-processes-only --set lossy=1 --runs 50 --shrink-time 3s --out termination-run.json
"$lab" check snapshot --set nodes=2 --set fifo=0 --out snapshot-counterexample.json
"$lab" check lai-yang:does-not-count --set nodes=2 --out lai-yang-counterexample.json
"$lab" replay lai-yang-counterexample.json --on-cluster --keep
for node in n1 n2; do cp "$(find "$work" -path "*/$node/*.recording.jsonl")" "lai-yang-$node.recording.jsonl"; done

# n1 restarts with open snapshots and unacknowledged messages on its disks.
"$lab" up --detach --record --nodes 2 --run snapshot,termination --data "$work/lab" --port 0 || exit 1
"$pbm" "127.0.0.1:$(sed -n 's/^  "port": \([0-9]*\),*$/\1/p' "$work/lab/lab.json")" --keep-going <<'END'
snapshot take --node n1 --timeout 20s
node kill n2
snapshot send n2 5 --node n1
snapshot take --node n1 --timeout 10ms
termination work 3 --node n1
termination detect --node n1 --timeout 10ms
node kill n1
node start n2
node start n1
snapshot take --node n1 --timeout 60s
termination detect --node n1 --timeout 60s
END
"$lab" down --data "$work/lab"
for name in snapshot termination; do
  for node in n1 n2; do cp "$work/lab/$node/$name.recording.jsonl" "$name-$node.recording.jsonl"; done
done
