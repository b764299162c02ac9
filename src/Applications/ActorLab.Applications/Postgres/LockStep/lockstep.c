// Preloaded into the lab's private PostgreSQL. It replaces what a backend stands on: its clocks, its random bytes, its process id and
// its waits. Locks, deadlock detection, timeouts and notifications remain PostgreSQL's own.
//
// A backend runs only in its turn. Where it would wait, it reports to the lab and blocks until its next turn, with its signals held
// back. LockStepBackend.cs is the other side. Users get this file compiled, as lockstep.so: run build.sh after a change.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <linux/prctl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000LL
#define NEVER INT64_MAX
#define EPOCH (1893456000 * SECOND) // 2030, when every run begins
#define FIRST_PID 5000000           // above any real process id
#define MAX_PIDS 100000
#define FREE_CLOCK_READS 1000

// What PostgreSQL says that it is waiting for. The highest byte is the class.
extern uint32_t *my_wait_event_info __attribute__((weak));
enum { FOR_LOCK = 0x03, FOR_OTHER_PROCESS = 0x08, FOR_TIME = 0x09, FOR_DISK = 0x0A };

enum report { WAITS, WAITS_FOR_LOCK, SIGNALLED, EXITS };

// Times are microseconds since 1970.
static struct turn { int64_t now; uint64_t dice; int64_t pid; } turn = { .now = EPOCH };

static bool is_backend;
static bool has_accepted;
static int lab = -1; // stays so while a SQL file is loaded: its one client needs no turns
static int clock_reads;
static int64_t alarm_at = NEVER;
static pid_t *real_pids; // shared by all processes of the server

__attribute__((constructor)) static void share_pids(void) {
    real_pids = mmap(NULL, MAX_PIDS * sizeof(pid_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

static bool takes_turns(void) { return is_backend && lab >= 0; }

static int64_t earlier(int64_t one, int64_t other) { return one < other ? one : other; }

static void report(enum report what, int64_t value) {
    int64_t message[] = { what, value };
    if (write(lab, message, sizeof message) != sizeof message) _exit(2);
}

static void await_turn(void) {
    struct turn next;
    if (recv(lab, &next, sizeof next, MSG_WAITALL) != sizeof next) _exit(2); // the run is over, or the lab has died
    if (next.dice == 0) return;                                              // the same turn goes on, with room in the socket
    if (next.now < turn.now) next.now = turn.now;
    turn = next;
    clock_reads = 0;
}

// ---- Processes

// The lab connects twice for each backend: first for its turns, and then as its client.
int accept(int listener, __SOCKADDR_ARG address, socklen_t *length) {
    if (getenv("ACTORLAB_LOCK_STEP")) {
        lab = syscall(SYS_accept, listener, NULL, NULL);
        poll(&(struct pollfd){ .fd = listener, .events = POLLIN }, 1, -1);
    }

    static uint64_t clients;
    turn.dice = ++clients << 32;
    has_accepted = true;
    return syscall(SYS_accept, listener, address.__sockaddr__, length);
}

pid_t fork(void) {
    pid_t child = ((pid_t (*)(void))dlsym(RTLD_NEXT, "fork"))();
    if (child == 0) {
        is_backend = has_accepted;
        if (takes_turns()) {
            await_turn();
            real_pids[turn.pid - FIRST_PID] = syscall(SYS_getpid);
        }
    } else if (has_accepted && lab >= 0) {
        close(lab);
    }

    has_accepted = false;
    return child;
}

// PostgreSQL asks for a signal that it can handle, but a backend in an endless loop would then outlive its server.
int prctl(int option, unsigned long second, unsigned long third, unsigned long fourth, unsigned long fifth) {
    return syscall(SYS_prctl, option, is_backend && option == PR_SET_PDEATHSIG ? SIGKILL : second, third, fourth, fifth);
}

// A backend that crashes does not get here, so the lab can tell the two apart.
__attribute__((destructor)) static void report_exit(void) {
    if (takes_turns()) {
        real_pids[turn.pid - FIRST_PID] = 0;
        report(EXITS, 0);
    }
}

pid_t getpid(void) { return takes_turns() ? turn.pid : syscall(SYS_getpid); }

// Backends wake each other by signals, so this tells the lab who needs a turn.
int kill(pid_t target, int signal) {
    pid_t pid = abs(target);
    if (pid < FIRST_PID || pid >= FIRST_PID + MAX_PIDS) return syscall(SYS_kill, target, signal);

    pid_t real = real_pids[pid - FIRST_PID];
    if (real == 0) {
        errno = ESRCH;
        return -1;
    }

    if (takes_turns() && pid != turn.pid) report(SIGNALLED, pid);
    return syscall(SYS_kill, real, signal);
}

// Marked for removal at once, the segment does not outlive a server that is killed.
void *shmat(int id, const void *address, int flags) {
    void *segment = (void *)syscall(SYS_shmat, id, address, flags);
    struct shmid_ds about;
    if (shmctl(id, IPC_STAT, &about) == 0 && about.shm_cpid == getpid()) shmctl(id, IPC_RMID, NULL);
    return segment;
}

// ---- Waiting

// Ends this turn. The handlers of the signals that have come meanwhile run at the start of the next.
static void rest(enum report why, int64_t until) {
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, &before);
    report(why, earlier(until, alarm_at));
    await_turn();
    if (turn.now >= alarm_at) {
        alarm_at = NEVER;
        raise(SIGALRM);
    }

    sigprocmask(SIG_SETMASK, &before, NULL);
}

int epoll_wait(int set, struct epoll_event *events, int max, int millis) {
    if (is_backend && !takes_turns() && *my_wait_event_info >> 24 == FOR_TIME) turn.now += millis * 1000LL; // pg_sleep in a SQL file
    if (!takes_turns() || millis == 0) return syscall(SYS_epoll_wait, set, events, max, millis);

    // The checkpointer and its like take no turns, so they are waited for in real time, a second at a time.
    int awaited = *my_wait_event_info >> 24;
    bool may_be_real = awaited == FOR_OTHER_PROCESS || awaited == FOR_DISK;
    int ready = syscall(SYS_epoll_wait, set, events, max, may_be_real ? 1000 : 0);
    if (ready != 0) return ready;

    int64_t until = millis < 0 ? NEVER : turn.now + millis * 1000LL;
    rest(awaited == FOR_LOCK ? WAITS_FOR_LOCK : WAITS, earlier(until, may_be_real ? turn.now + SECOND : NEVER));
    errno = EINTR; // PostgreSQL then looks at its latch and the clock, and waits again if it must
    return -1;
}

// DROP DATABASE naps for 100 ms at a time until other backends have ended. Other naps are for spinlocks and the like, and stay real.
static bool naps_virtually(int64_t micros) {
    if (!takes_turns() || micros != SECOND / 10) return false;
    rest(WAITS, turn.now + micros);
    return true;
}

int select(int count, fd_set *reads, fd_set *writes, fd_set *errors, struct timeval *time) {
    if (count == 0 && time && naps_virtually(time->tv_sec * SECOND + time->tv_usec)) return 0;
    return syscall(SYS_select, count, reads, writes, errors, time);
}

int nanosleep(const struct timespec *time, struct timespec *left) {
    return naps_virtually(time->tv_sec * SECOND + time->tv_nsec / 1000) ? 0 : syscall(SYS_nanosleep, time, left);
}

// ---- Time and chance

// The clock stands still during a turn, unless a loop is waiting for it.
static int64_t read_clock(void) {
    if (clock_reads == FREE_CLOCK_READS) return ++turn.now;
    clock_reads++;
    return turn.now;
}

int gettimeofday(struct timeval *time, void *zone) {
    if (!is_backend) return syscall(SYS_gettimeofday, time, zone);
    int64_t now = read_clock();
    *time = (struct timeval){ now / SECOND, now % SECOND };
    return 0;
}

time_t time(time_t *copy) {
    time_t now = is_backend ? read_clock() / SECOND : syscall(SYS_time, NULL);
    if (copy) *copy = now;
    return now;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!takes_turns()) return syscall(SYS_clock_gettime, clock, time);
    int64_t now = read_clock();
    *time = (struct timespec){ now / SECOND, now % SECOND * 1000 };
    return 0;
}

int setitimer(__itimer_which_t which, const struct itimerval *timer, struct itimerval *old) {
    if (!takes_turns()) return syscall(SYS_setitimer, which, timer, old);
    int64_t delay = timer->it_value.tv_sec * SECOND + timer->it_value.tv_usec;
    alarm_at = delay == 0 ? NEVER : turn.now + delay;
    return 0;
}

// SplitMix64, as in SplitMix64.cs.
ssize_t getrandom(void *bytes, size_t count, unsigned flags) {
    for (size_t i = 0; i < count; i++) {
        uint64_t value = turn.dice += 0x9E3779B97F4A7C15;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        ((uint8_t *)bytes)[i] = value ^ (value >> 31);
    }

    return count;
}

int RAND_bytes(unsigned char *bytes, int count) { return getrandom(bytes, count, 0) == count; }

int RAND_status(void) { return 1; }

// pgcrypto makes its ElGamal keys with this, and OpenSSL would not call the function above for it.
int BN_rand(void *number, int bits, int top, int bottom) {
    unsigned char bytes[(bits + 7) / 8];
    getrandom(bytes, sizeof bytes, 0);
    bytes[0] = (bytes[0] | 0x80) >> (-bits & 7);
    return ((void *(*)(const void *, int, void *))dlsym(RTLD_DEFAULT, "BN_bin2bn"))(bytes, sizeof bytes, number) != NULL;
}

// For uuid-ossp. libuuid would mix in the real id of the thread, the network card's address, and a counter in a real file.
void uuid_generate_random(unsigned char *uuid) {
    getrandom(uuid, 16, 0);
    uuid[6] = (uuid[6] & 0x0F) | 0x40;
    uuid[8] = (uuid[8] & 0x3F) | 0x80;
}

void uuid_generate_time(unsigned char *uuid) {
    static uint64_t ticks; // of 100 ns since 1582
    uint64_t now = read_clock() * 10 + 0x01B21DD213814000;
    ticks = now > ticks ? now : ticks + 1;
    uuid_generate_random(uuid);
    static const char shifts[] = { 24, 16, 8, 0, 40, 32, 56, 48 };
    for (int i = 0; i < 8; i++) uuid[i] = ticks >> shifts[i];
    uuid[6] |= 0x10;
}
