#!/bin/sh
# Compiles lockstep.c for Linux on x64, to the given file or to lockstep.so. Debian 12's gcc gives the committed file, byte for byte.
# It is not linked to a C library, so that it asks for no version of one.
cd "$(dirname "$0")" || exit
exec gcc -Os -Wall -Werror -shared -fPIC -nostdlib -s -fno-asynchronous-unwind-tables -Wl,-z,noseparate-code -o "${1:-lockstep.so}" lockstep.c
