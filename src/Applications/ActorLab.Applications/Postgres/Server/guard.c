// Preloaded into the lab's private PostgreSQL, and into the psql that loads a user's file. Neither can then reach another server, start a
// program, or change a file outside the folder in ACTORLAB_WRITABLE. It replaces the calls with which PostgreSQL and its usual extensions
// do that, so the spelling of a command does not matter. Landlock, if the kernel has it, covers the files and TCP of all other code.
//
// Users get this file compiled, as guard.so: run LockStep/build.sh after a change.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/prctl.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#define NEXT(function) ((__typeof__(&function))dlsym(RTLD_NEXT, #function))

// GuardedProgram.cs has the same numbers.
enum way_out { SERVER = 1, PROGRAM, FILES };

static char writable[PATH_MAX];   // ends with a slash
static char own_socket[PATH_MAX]; // empty in the server, which connects to nothing

// psql goes on after some failures, such as that of a command in backticks, so the lab is told of each.
static int refuse(enum way_out way) {
    if (own_socket[0]) dprintf(STDERR_FILENO, "\nactorlab-refused %d\n", way);
    errno = way == SERVER ? ECONNREFUSED : EPERM;
    return -1;
}

static void allow(int rules, const char *path, uint64_t rights) {
    struct __attribute__((packed)) { uint64_t rights; int32_t file; } rule = { rights, syscall(SYS_open, path, O_PATH) };
    syscall(SYS_landlock_add_rule, rules, 1, &rule, 0);
    close(rule.file);
}

static void use_landlock(void) {
    enum { WRITE_FILE = 1 << 1, MAKE_AND_REMOVE = 0x1FF0, MOVE = 1 << 13, TRUNCATE = 1 << 14, BIND_AND_CONNECT = 3 };
    long version = syscall(SYS_landlock_create_ruleset, NULL, 0, 1);
    if (version < 1) return;

    uint64_t changes = WRITE_FILE | MAKE_AND_REMOVE | (version >= 2 ? MOVE : 0) | (version >= 3 ? TRUNCATE : 0);
    uint64_t denied[] = { changes, version >= 4 ? BIND_AND_CONNECT : 0 };
    int rules = syscall(SYS_landlock_create_ruleset, denied, sizeof denied, 0);
    allow(rules, writable, changes);
    allow(rules, "/dev/null", changes & (WRITE_FILE | TRUNCATE));
    syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    syscall(SYS_landlock_restrict_self, rules, 0);
    close(rules);
}

// The variables are copied, because a SQL file can change them with \setenv.
__attribute__((constructor)) static void confine(void) {
    if (!realpath(getenv("ACTORLAB_WRITABLE"), writable)) _exit(2);
    strcat(writable, "/");
    if (getenv("ACTORLAB_SOCKET")) strncpy(own_socket, getenv("ACTORLAB_SOCKET"), PATH_MAX - 1);
    use_landlock();
}

// ---- Other servers: \connect, dblink, foreign tables and subscriptions

int connect(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    const struct sockaddr_un *to = address.__sockaddr_un__;
    bool is_own = own_socket[0] && to->sun_family == AF_UNIX && strcmp(to->sun_path, own_socket) == 0;
    return is_own ? syscall(SYS_connect, socket, to, length) : refuse(SERVER);
}

int getaddrinfo(const char *host, const char *service, const void *hints, void *found) {
    refuse(SERVER);
    return -2; // EAI_NONAME
}

// ---- Programs: \!, backticks, pipes and COPY PROGRAM

int system(const char *command) { return refuse(PROGRAM); }

FILE *popen(const char *command, const char *mode) {
    refuse(PROGRAM);
    return NULL;
}

// ---- Files: \o, \copy, COPY TO, lo_export, tablespaces and adminpack

static bool may_change(const char *path) {
    if (!own_socket[0] && path[0] != '/' && !strstr(path, "..")) return true; // the server works in its data folder
    if (!strcmp(path, "/dev/null") || !strcmp(path, "/dev/stdout") || !strcmp(path, "/dev/stderr")) return true;

    char real[PATH_MAX + 1], folder[PATH_MAX];
    const char *name = strrchr(path, '/');
    snprintf(folder, sizeof folder, "%.*s.", name ? (int)(name + 1 - path) : 0, path);
    if ((realpath(path, real) || realpath(folder, real)) && !strncmp(strcat(real, "/"), writable, strlen(writable))) return true;

    refuse(FILES);
    return false;
}

int open(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int mode = va_arg(rest, int);
    va_end(rest);
    return flags & (O_ACCMODE | O_CREAT | O_TRUNC) && !may_change(path) ? -1 : syscall(SYS_open, path, flags, mode);
}

// The lab's users are not superusers, and an administrator would have installed their extensions. So every extension is a trusted one.
static FILE *as_trusted(FILE *control) {
    FILE *copy = fdopen(syscall(SYS_memfd_create, "control", 0), "w+");
    if (!copy) return control;

    for (int letter; (letter = fgetc(control)) != EOF;) fputc(letter, copy);
    fputs("\ntrusted = true\n", copy);
    fclose(control);
    rewind(copy);
    return copy;
}

FILE *fopen(const char *path, const char *mode) {
    if (strpbrk(mode, "wa+") && !may_change(path)) return NULL;

    FILE *file = NEXT(fopen)(path, mode);
    const char *ending = strrchr(path, '.');
    return file && mode[0] == 'r' && ending && !strcmp(ending, ".control") ? as_trusted(file) : file;
}

int open64(const char *path, int flags, ...) __attribute__((alias("open")));

FILE *fopen64(const char *path, const char *mode) __attribute__((alias("fopen")));

int unlink(const char *path) { return may_change(path) ? syscall(SYS_unlink, path) : -1; }

int rename(const char *from, const char *to) { return may_change(from) && may_change(to) ? syscall(SYS_rename, from, to) : -1; }

int mkdir(const char *path, mode_t mode) { return may_change(path) ? syscall(SYS_mkdir, path, mode) : -1; }

int chmod(const char *path, mode_t mode) { return may_change(path) ? syscall(SYS_chmod, path, mode) : -1; }

int symlink(const char *target, const char *path) { return refuse(FILES); }
