# What the scripts of CI share. They run in the root of the repository.
work=$(mktemp -d)
passed=0
failed=0
lab=src/ActorLab.Lab/bin/Debug/net10.0/lab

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
