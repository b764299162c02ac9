#!/usr/bin/env python3
"""Times the lab beside Spin or Porcupine: whole processes, alternating rounds, medians. Fails if their results differ."""
import argparse
import json
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
import histories

HERE = Path(__file__).resolve().parent
OPERATIONS = 100_000


def run(command, folder, exit_code=0):
    """The output of a command that must end with this exit code."""
    try:
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    except OSError as error:
        sys.exit(f"Cannot run {command[0]}: {error.strerror}.")
    if done.returncode != exit_code:
        sys.exit(f"{command[0]} ended with {done.returncode}, not {exit_code}:\n{done.stdout}{done.stderr}")
    return done.stdout


def count(pattern, output):
    found = re.search(pattern, output) or sys.exit(f"Unexpected output:\n{output}")
    return int(found[1].replace(",", ""))


def processor_seconds():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def race(title, rounds, **contestants):
    """Each of the two contestants is a function that returns what it counted."""
    seconds, counts = {name: [] for name in contestants}, set()
    processor = {name: [] for name in contestants}
    for _ in range(rounds):
        for name, contestant in contestants.items():
            start, used = time.perf_counter(), processor_seconds()
            counts.add(contestant())
            seconds[name].append(time.perf_counter() - start)
            processor[name].append(processor_seconds() - used)
    if len(counts) > 1:
        sys.exit(f"{title}: the counts differ: {counts}.")
    ours, theirs = map(statistics.median, seconds.values())
    print(f"{title}: ratio {ours / theirs:.2f}; both count {counts.pop():,}")
    for name, times in seconds.items():
        cpu = statistics.median(processor[name])
        print(f"  {name:10} {statistics.median(times):7.3f} s  ({min(times):.3f} to {max(times):.3f}), {cpu:.3f} s of CPU time")


def spin(options, folder):
    shutil.copy(HERE / "twophase.pml", folder)
    run(["spin", "-a", "twophase.pml"], folder)
    run("gcc -O2 -w -DSAFETY -DNOREDUCE -DNOFAIR -DNOBOUNDCHECK -DNOCOMP -DMURMUR -o pan pan.c".split(), folder)
    pan = ["env", "GLIBC_TUNABLES=glibc.malloc.hugetlb=1", "./pan", "-n", "-w26"]  # Huge pages, which the lab uses too.
    lab = [options.lab, "check", "twophase", "--set", "rms=9", "--threads", str(options.threads)]
    race(
        f"two-phase commit, the lab with --threads {options.threads}", options.rounds or 3,
        lab=lambda: count(r"([\d,]+) distinct worlds", run(lab, folder)),
        Spin=lambda: count(r"errors: 0\s+(\d+) states, stored", run(pan, folder)))


def porcupine(options, folder):
    module = "github.com/anishathalye/porcupine"
    replacement = f"replace {module} => {json.dumps(str(options.source))}\n" if options.source else ""
    (folder / "go.mod").write_text(f"module judge\ngo 1.19\nrequire {module} v1.3.0\n{replacement}")
    shutil.copy(HERE / "judge.go", folder)
    run(["go", "build", "-mod=mod", "-o", "judge", "."], folder)

    events = histories.generate(OPERATIONS, keys=100, clients=10, seed=1)
    for file in folder / "history.json", folder / "history.edn":
        lab, rival = [options.lab, "judge", "linearizable", file, "--model", "kv"], ["./judge", file]
        histories.save(histories.with_stale_read(events), file)
        for command in lab, rival:
            run(command, folder, exit_code=1)
        histories.save(events, file)
        race(
            file.name, options.rounds or 11,
            lab=lambda: count(r"([\d,]+) operations", run(lab, folder)),
            Porcupine=lambda: count(r"(\d+) operations", run(rival, folder)))


def main():
    def absolute(path):
        return Path(path).resolve()

    rivals = {"spin": spin, "porcupine": porcupine}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rival", choices=rivals)
    parser.add_argument("--rounds", type=int, help="default: 3 for Spin, 11 for Porcupine")
    parser.add_argument("--threads", type=int, default=1, help="the lab's threads beside Spin, which has one; default: 1")
    parser.add_argument("--lab", type=absolute, default=HERE.parents[1] / "src/ActorLab.Lab/bin/Debug/net10.0/lab", help="the program to time")
    parser.add_argument("--source", type=absolute, help="a checkout of Porcupine, instead of a download")
    options = parser.parse_args()
    if options.rounds is not None and not 1 <= options.rounds <= 1000:
        parser.error("--rounds takes 1 to 1000")
    with tempfile.TemporaryDirectory() as folder:
        rivals[options.rival](options, Path(folder))


if __name__ == "__main__":
    main()
