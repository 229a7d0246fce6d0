import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { sandbox } from '../e2e/support/hosts';

/** After its highest id, the kernel goes on with this one. */
const FIRST_REUSED = 300;
/** Prints the last id that the host's PID namespace gave out, without starting a process. */
const LOOP = 'while read _; do read _ _ _ _ last < /proc/loadavg; echo $last; done';

function counterOf(host: string): () => Promise<number> {
  const ids = Number(readFileSync('/proc/sys/kernel/pid_max', 'utf8')) - FIRST_REUSED;
  const shell = spawn('bash', [sandbox('SH'), 'exec', host, LOOP], { stdio: ['pipe', 'pipe', 'inherit'] });
  const answers = createInterface(shell.stdout)[Symbol.asyncIterator]();
  let total = 0;
  let last: number | undefined;
  return async () => {
    shell.stdin.write('\n');
    const id = Number((await answers.next()).value);
    total += (id - (last ?? id) + ids) % ids;
    last = id;
    return total;
  };
}

/** Returns a reader of the number of processes and threads that the hosts have started. Other work on the machine does not count. */
export function countProcesses(hosts: string[]): () => Promise<number> {
  const counters = hosts.map(counterOf);
  const read = async (): Promise<number> =>
    (await Promise.all(counters.map((count) => count()))).reduce((sum, each) => sum + each);
  // Ids must not come full circle between two readings.
  setInterval(read, 5000).unref();
  return read;
}
