import { readFileSync, statSync } from 'node:fs';

const env = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: '/root',
  USER: 'root',
  LANG: 'C.UTF-8',
} as Partial<NodeJS.ProcessEnv> as NodeJS.ProcessEnv;

/**
 * Returns the arguments and environment that run a shell line as root inside a host of the enclosing sandbox.
 * Throws if the host is down. Works like `sandbox.sh exec` without the extra shell, because tests inspect hosts
 * many times a second.
 */
export function entering(address: string, line: string): { words: string[]; env: NodeJS.ProcessEnv } {
  const id = address.split('.').at(-1);
  try {
    const pid = readFileSync(`${process.env.SANDBOX_DIR}/h${id}/init.pid`, 'utf8').trim();
    // process ids are reused
    if (statSync(`/proc/${pid}/ns/net`).ino !== statSync(`/run/netns/deck-sandbox-h${id}`).ino)
      throw new Error(`process ${pid} is another one`);
    const spaces = ['-m', '-u', '-i', '-n', '-p', '-r', '-w'];
    return { words: ['nsenter', '-t', pid, ...spaces, 'sh', '-c', line], env };
  } catch (cause) {
    throw new Error(`h${id} is down`, { cause });
  }
}
