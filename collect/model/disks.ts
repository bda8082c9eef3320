/** The file of a disk is sparse, so it takes only the space that is written. This size is for disks that need not fill up. */
export const SPARSE_DISK_MB = 8192;

/** The disks of a cluster's nodes. By default, they get none. */
export interface DiskSpec {
  /** Gives each node its own file system of this size in MiB. */
  readonly volumeMB?: number | null;
  /** Whether the data must stand on disks whose power can be cut. */
  readonly cutsPower?: boolean;
  /** Whether the flushes of those file systems can be delayed. It needs `volumeMB`. */
  readonly delaysFlushes?: boolean;
  /** How long such a flush takes without a delay. Null: as long as that of the real disk, which all nodes share. */
  readonly flushMs?: number | null;
}

export interface Flushes {
  /** Makes each flush take this much longer from now on. */
  delay(ms: number): Promise<void>;
  /** Returns how many delayed flushes have begun so far, how many have ended, and the time that those took together. */
  read(): Promise<{ begun: number; ended: number; totalMs: number }>;
}

/** So many test bytes are written to each file system with a sync, and as many without. A true cut keeps only the former. */
export const TEST_BYTES = 65_536;

export interface TestBytes {
  readonly synced: number;
  readonly unsynced: number;
}

/** File systems whose power can be cut. */
export interface Disks {
  /** Writes the synced test bytes, and brings all that has been written to the disks. */
  sync(): Promise<void>;
  writeUnsynced(): Promise<void>;
  /** Stops all writes at once. What is not on a disk is lost, including changes that the journal has not committed. */
  cut(): Promise<void>;
  /** Mounts the file systems anew, as a boot does, once their users have ended. Returns the test bytes that each has kept. */
  remount(): Promise<TestBytes[]>;
}

/** A file system that holds the data of one node and nothing else. */
export interface Volume {
  /** What the node mounts or opens: a Docker volume, or a folder of this machine. */
  readonly source: string;
  /** Its loop device, such as /dev/loop3. */
  readonly device: string;
  /** Only if the cluster's spec has `delaysFlushes`. */
  readonly flushes?: Flushes | undefined;
  bytesLeft(): Promise<number>;
  fill(): Promise<void>;
  /** Frees the space that `fill` has used. */
  free(): Promise<void>;
  /** Removes all files. */
  clear(): Promise<void>;
  /** Writes a block and removes it again. Returns the error code if that fails, such as ENOSPC or EROFS. */
  tryWrite(): Promise<string | undefined>;
  /** Simulates a failing disk: the file system detects an error, and then refuses all writes. */
  turnReadOnly(): Promise<void>;
  /** Unmounts, checks and mounts the file system. Its node must have been killed. */
  repair(): Promise<void>;
}
