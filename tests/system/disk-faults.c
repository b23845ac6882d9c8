// Preloaded by disk-faults.py. It fails the disk calls numbered FAIL_FROM to FAIL_TO, and then creates the file FAIL_MARK.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static atomic_long calls;

static int fails(int error) {
    long number = ++calls;
    if (number < atol(getenv("FAIL_FROM")) || number > atol(getenv("FAIL_TO"))) return 0;
    close(creat(getenv("FAIL_MARK"), 0600));
    errno = error;
    return 1;
}

static int is_on_disk(int file) {
    struct stat status;
    return fstat(file, &status) == 0 && (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode));
}

#define WRAP(type, name, parameters, arguments, applies, error)          \
    type name parameters {                                               \
        if ((applies) && fails(error)) return -1;                        \
        return ((type(*) parameters)dlsym(RTLD_NEXT, #name)) arguments;  \
    }

WRAP(ssize_t, write, (int f, const void *b, size_t n), (f, b, n), is_on_disk(f), ENOSPC)
WRAP(ssize_t, pwrite64, (int f, const void *b, size_t n, off64_t at), (f, b, n, at), 1, ENOSPC)
WRAP(int, ftruncate64, (int f, off64_t n), (f, n), 1, EIO)
WRAP(int, fsync, (int f), (f), 1, EIO)
WRAP(int, fdatasync, (int f), (f), 1, EIO)
WRAP(int, rename, (const char *from, const char *to), (from, to), 1, EIO)
WRAP(int, mkdir, (const char *path, mode_t mode), (path, mode), access(path, F_OK) != 0, ENOSPC)
