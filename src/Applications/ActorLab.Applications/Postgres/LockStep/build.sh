#!/bin/sh
# Compiles lockstep.c and guard.c for Linux on x64, to the two given files or beside their sources. Debian 12's gcc gives the committed
# files, byte for byte. They are not linked to a C library, so that they ask for no version of one.
cd "$(dirname "$0")" || exit
compile() { gcc -Os -Wall -Werror -shared -fPIC -nostdlib -s -fno-asynchronous-unwind-tables -Wl,-z,noseparate-code -o "$2" "$1"; }
compile lockstep.c "${1:-lockstep.so}" && compile ../Server/guard.c "${2:-../Server/guard.so}"
