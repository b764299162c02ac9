# What the scripts of CI share. They run in the root of the repository.
work=$(mktemp -d)
passed=0
failed=0
lab=src/ActorLab.Lab/bin/Debug/net11.0/lab

step() { # step NAME COMMAND...: one check
  local name=$1
  shift
  if "$@" > "$work/step" 2>&1; then
    echo "ok      $name"
    passed=$((passed + 1))
  else
    echo "FAILED  $name: $*"
    sed 's/^/        /' "$work/step" | tail -n 40
    failed=$((failed + 1))
  fi
}

refuses() { # refuses CODE COMMAND...: the command ends with this exit code
  local code=$1
  shift
  "$@"
  [ $? -eq "$code" ]
}

once() { # once NAME COMMAND...: runs these checks, unless they have passed on this commit. With uncommitted changes it always runs them
  local commit passed_before=$passed failed_before=$failed
  commit=$(clean_commit)
  local note=artifacts/passed/$commit/$1
  if [ -n "$commit" ] && [ -s "$note" ]; then
    echo "ok      $1 has passed on this commit before"
    passed=$((passed + $(< "$note")))
    return
  fi
  "${@:2}"
  if [ -n "$commit" ] && [ "$commit" = "$(clean_commit)" ] && [ "$failed" -eq "$failed_before" ] && [ "$passed" -gt "$passed_before" ]; then
    mkdir -p "$(dirname "$note")"
    echo $((passed - passed_before)) > "$note"
  fi
}

clean_commit() { [ -e .git ] && [ -z "$(git status --porcelain)" ] && git rev-parse HEAD; }
