import { hosts, onEveryHost, onHost } from '../support/hosts.ts';
import type { Needle } from './needles.ts';

const patterns = '/run/watch/patterns';

/**
 * Scans the command lines and environments of all processes on the hosts, many times a second. The patterns are in
 * a file, so that the watcher does not match itself.
 */
export async function beginWatch(needles: Needle[]): Promise<void> {
  const text = needles.map(({ bytes }) => bytes.toString('latin1')).join('\n');
  const inspect = `cd /run/watch; grep -aoFf patterns /proc/[0-9]*/cmdline /proc/[0-9]*/environ >> hits 2>/dev/null; sleep 0.15`;
  const encoded = Buffer.from(`${text}\n`).toString('base64');
  await onEveryHost(
    `mkdir -p /run/watch; cd /run/watch; : > hits; echo ${encoded} | base64 -d > patterns; touch on
setsid sh -c 'while [ -e /run/watch/on ]; do ${inspect}; done' >/dev/null 2>&1 </dev/null & true`,
  );
}

/** Stops the watcher and returns its matches. */
export async function endWatch(): Promise<string[]> {
  const each = await onEveryHost('cd /run/watch; rm -f on; sort -u hits');
  return each.flatMap((text) => text.split('\n'));
}

/**
 * Returns the files on the hosts that contain a watched pattern. DolphinDB's own account data is excluded, because
 * Deck does not write it.
 */
export async function filesWithSecrets(extra = ''): Promise<string[]> {
  const locations = '/opt /tmp /var /root /home /etc /run /dev/shm';
  const search = `grep -rlaFf ${extra || patterns} --exclude-dir=watch --exclude-dir=data ${locations} -s --devices=skip; true`;
  const out = await Promise.all(
    hosts.map(async (host) =>
      (await onHost(host, search, 60_000))
        .split('\n')
        .filter(Boolean)
        .map((f) => `${host} ${f}`),
    ),
  );
  return out.flat();
}
