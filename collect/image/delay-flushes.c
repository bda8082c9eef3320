/*
 * Serves the file of a disk through FUSE, and delays its flushes. A loop device on that file is a disk with slow flushes: the kernel turns
 * fsync, fdatasync and O_DSYNC writes alike into a flush of the file.
 *
 *     delay-flushes IMAGE FOLDER [FLUSH]    mounts FOLDER, and goes on in the background
 *
 * With FLUSH, a flush takes that many microseconds, and does not reach the real disk. Disks that share one would slow each other.
 *
 *     FOLDER/disk       has the content of IMAGE
 *     FOLDER/control    write the delay to it, in microseconds. Read from it how many delayed flushes have begun, how many
 *                       have ended, and the nanoseconds that those took together
 */
#define _GNU_SOURCE
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static int image;
static long long flush_us = -1;
static atomic_llong delay_us, begun_flushes, ended_flushes, delayed_ns;

static int is_disk(const char *path) { return strcmp(path, "/disk") == 0; }

/* FUSE takes an error as its negative number. */
static int result_of(ssize_t returned) { return returned < 0 ? -errno : returned; }

static long long now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000000LL + now.tv_nsec;
}

static int on_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
  if (is_disk(path)) return result_of(fstat(image, status));
  *status = (struct stat){.st_mode = strcmp(path, "/") == 0 ? S_IFDIR | 0700 : S_IFREG | 0600};
  return 0;
}

static int on_open(const char *path, struct fuse_file_info *file) {
  file->direct_io = 1; /* the image is in the page cache already */
  return 0;
}

static int on_read(const char *path, char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  if (is_disk(path)) return result_of(pread(image, bytes, size, offset));
  if (offset > 0) return 0;
  snprintf(bytes, size, "%lld %lld %lld\n", begun_flushes, ended_flushes, delayed_ns);
  return strlen(bytes);
}

static int on_write(const char *path, const char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  if (is_disk(path)) return result_of(pwrite(image, bytes, size, offset));
  delay_us = atoll(strndupa(bytes, size));
  return size;
}

static int on_fallocate(const char *path, int mode, off_t offset, off_t length, struct fuse_file_info *file) {
  return result_of(fallocate(image, mode, offset, length));
}

static void sleep_us(long long us) {
  nanosleep(&(struct timespec){.tv_sec = us / 1000000, .tv_nsec = us % 1000000 * 1000}, NULL);
}

static int flush(void) {
  if (flush_us < 0) return result_of(fdatasync(image));
  sleep_us(flush_us);
  return 0;
}

static int on_fsync(const char *path, int is_data_only, struct fuse_file_info *file) {
  long long start_ns = now_ns(), us = delay_us;
  if (us == 0) return flush();
  begun_flushes++;
  sleep_us(us);
  int result = flush();
  delayed_ns += now_ns() - start_ns;
  ended_flushes++;
  return result;
}

int main(int count, char **arguments) {
  if (count != 3 && count != 4) {
    fputs("usage: delay-flushes IMAGE FOLDER [FLUSH]\n", stderr);
    return 2;
  }
  if (count == 4) flush_us = atoll(arguments[3]);
  image = open(arguments[1], O_RDWR);
  if (image < 0) {
    perror(arguments[1]);
    return 1;
  }
  const struct fuse_operations operations = {
      .getattr = on_getattr,
      .open = on_open,
      .read = on_read,
      .write = on_write,
      .fallocate = on_fallocate,
      .fsync = on_fsync,
  };
  char *options[] = {arguments[0], arguments[2], NULL};
  return fuse_main(2, options, &operations, NULL);
}
