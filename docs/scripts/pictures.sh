#!/usr/bin/env bash
# Makes the manual's pictures in docs/pictures from real runs. It needs lab on the PATH, chromium and python3, and takes about five minutes.
set -euo pipefail
docs=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'lab down --data "$work/.lab" > /dev/null 2>&1 || true; rm -rf "$work"' EXIT
cd "$work"
mkdir -p "$docs/pictures"

shoot() { # shoot NAME WIDTH,HEIGHT URL
  python3 "$docs/scripts/screenshot.py" "$3" "$2" "$docs/pictures/$1.png"
  echo "$docs/pictures/$1.png"
}

fails() { # fails COMMAND...: it finds a violation
  local code=0
  "$@" || code=$?
  [ "$code" -eq 1 ]
}

link() {
  lab pbm --data "$work/.lab" live link | grep -Eo 'http://[^ ]+' | head -n 1
}

report() {
  fails lab simulate --app "$docs/examples/shop.cs" --env MISTAKE=ReplyBeforePersist --faults crash.write=5s --time 10s --runs 20
  local page
  page=$(echo "$work"/lab-tests/*/*/short/report.html)
  shoot report 1280,950 "file://$page"
  python3 -c "import html, re, sys; print(html.unescape(re.search(\"(?s)<iframe title=.Space-time.*?srcdoc='(.*?)'\", sys.stdin.read())[1]))" < "$page" > actors.html
  shoot actors 1280,760 "file://$work/actors.html"
}

diagram() {
  fails lab check byzantine-generals --set n=3 --out found.json
  fails lab replay found.json --html found.html
  shoot diagram 1280,760 "file://$work/found.html"
}

slow_motion() {
  lab up --nodes 3 --run single-decree-paxos --port 0 --detach
  printf '%s\n' 'time pause' 'single-decree-paxos propose blue --node n1' 'single-decree-paxos propose red --node n3' 'time step 7' \
    | lab pbm --data "$work/.lab"
  shoot slow-motion 1360,860 "$(link)"
  lab down
  rm -rf .lab
}

live() {
  lab up --port 0 --detach
  printf '%s\n' 'live load raft 5' 'cluster tail --for 8s' 'partition split n1,n2|n3,n4,n5' 'cluster tail --for 9s' | lab pbm
  shoot ../live 1280,720 "$(link)"
  lab down
  rm -rf .lab
}

application() {
  lab up --app "$docs/examples/shop.cs" --port 0 --detach
  lab pbm --data "$work/.lab" live load ShopTest 10
  lab pbm --data "$work/.lab" cluster tail --for 15s
  lab pbm --data "$work/.lab" partition isolate n3
  lab pbm --data "$work/.lab" cluster tail --for 6s
  shoot application 1360,860 "$(link)"
  lab down
  rm -rf .lab
}

for picture in ${@:-report diagram slow_motion live application}; do
  "$picture"
done
