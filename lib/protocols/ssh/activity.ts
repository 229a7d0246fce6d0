// Tells a silent command that works, such as `cp` or `find`, from one that hangs.
import { quote } from '@/lib/core/commands/quote';

const SEPARATOR = '\x1e';
const LONGEST_REPORT = 100;

/** A process's counters include the children that it has waited for. The watcher, awk's parent, is left out. */
const SUM_COUNTERS = `
function readStat(file,  line) {
  line = ""; getline line < file; close(file); sub(/.*\\) /, "", line); return split(line, field, " ")
}
BEGIN {
  readStat("/proc/self/stat"); watcher = field[2]
  for (i = 1; i < ARGC; i++) if (readStat(ARGV[i] "/stat")) {
    pid = substr(ARGV[i], 7); parent[pid] = field[2]; ticks[pid] = field[12] + field[13] + field[14] + field[15]
  }
  for (pid in parent) {
    for (up = pid; up != root && up != watcher && (up in parent); ) up = parent[up]
    if (up != root) continue
    work += ticks[pid]; file = "/proc/" pid "/io"
    while ((getline < file) > 0) { work += $2; if ($1 == "rchar:") bytes += $2 }
    close(file)
  }
  printf "\\036%s %.0f %.0f\\n", nonce, work, bytes
}`;

/** Returns the command that reports the CPU time and I/O of the shell's descendants. */
export const reportActivity = (nonce: string): string =>
  `awk -v root="$$" -v nonce=${nonce} ${quote(SUM_COUNTERS)} /proc/[0-9]*`;

/** Takes the reports of `reportActivity` out of a command's error output. */
export class ActivityReader {
  private held = '';
  private work = '';

  constructor(
    private readonly nonce: string,
    private readonly onProgress: (bytesRead: number) => void,
  ) {}

  /** Returns the command's own output. What may be the start of a report waits for the next chunk. */
  read(chunk: Buffer): Buffer {
    const report = new RegExp(`${SEPARATOR}${this.nonce} (\\d+) (\\d+)\\n`, 'g');
    const own = (this.held + chunk.toString('latin1')).replace(report, (_, work: string, bytes: string) => {
      if (work !== this.work) this.onProgress(Number(bytes));
      this.work = work;
      return '';
    });
    const start = own.lastIndexOf(SEPARATOR);
    const isOpen = start >= 0 && own.length - start < LONGEST_REPORT && !own.includes('\n', start);
    this.held = isOpen ? own.slice(start) : '';
    return Buffer.from(isOpen ? own.slice(0, start) : own, 'latin1');
  }
}
