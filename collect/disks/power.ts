import type { Disks } from '../model/disks.js';
import { TEST_BYTES } from '../model/disks.js';

const writeToEach = (name: string) =>
  `for disk; do rm -f "$disk/${name}"; head -c ${TEST_BYTES} /dev/urandom >"$disk/${name}"; done`;

/** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. All are opened first, so that they stop within a millisecond of each other. */
const SHUT_DOWN = `perl -e 'my @f = map { open my $f, "<", $_ or die "$_: $!"; $f } @ARGV; my $how = pack "L", 2;
  for (@f) { defined ioctl $_, 0x8004587D, $how or die "shutdown: $!" }' "$@"`;

const COUNT = `for disk; do
  echo $(cat "$disk/.synced" 2>/dev/null | wc -c) $(cat "$disk/.unsynced" 2>/dev/null | wc -c); rm -f "$disk/.unsynced"; done`;

/** @param run runs a shell script as root, with the folders of the file systems as its arguments, and returns its output */
export function powerOf(run: (script: string) => Promise<string>, remount: () => Promise<unknown>): Disks {
  return {
    sync: async () => void (await run(`${writeToEach('.synced')}; sync -f "$@"`)),
    writeUnsynced: async () => void (await run(writeToEach('.unsynced'))),
    cut: async () => void (await run(SHUT_DOWN)),
    async remount() {
      await remount();
      const lines = (await run(COUNT)).trim().split('\n');
      return lines.map((line) => {
        const [synced, unsynced] = line.split(' ').map(Number);
        return { synced: synced!, unsynced: unsynced! };
      });
    },
  };
}
