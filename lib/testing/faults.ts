import { onTestFinished } from 'vitest';
import { crash, fault, onHost } from '@/lib/testing/ssh/sandbox';

const remedies = {
  partition: () => ['heal'],
  freeze: () => ['thaw'],
  kill: () => ['start'],
  slow: () => ['fast'],
  firewall: ([port = '']) => ['unfirewall', port],
  smalldisk: ([, dir = '']) => ['bigdisk', dir],
} satisfies Record<string, (args: string[]) => [string, ...string[]]>;

/** Injects a fault on a host until the test finishes. */
export async function faultInTest(host: number, kind: keyof typeof remedies, ...args: string[]) {
  await fault(host, kind, ...args);
  const [remedy, ...where] = remedies[kind](args);
  onTestFinished(() => fault(host, remedy, ...where));
}

/** Runs a shell command on a host after the test and its `afterEach`, whether it passed or failed. */
export const afterTest = (host: number, line: string) =>
  onTestFinished(async () => void (await onHost(host, line)));

/** Occupies a port on a host with an HTTP server. */
export const takePort = (host: number, port: number, options = '') =>
  onHost(
    host,
    `setsid python3 -m http.server ${port} ${options} </dev/null >/dev/null 2>&1 & until ss -ltn | grep -q ${port}; do sleep 0.1; done`,
  );

export const killController = (host: number) => onHost(host, crash("pgrep -f 'mode [c]ontroller'"));

/** Starts a host's controller as a user would by hand, without waiting for it. */
export const startController = (host: number) =>
  onHost(
    host,
    'cd /opt/dolphindb/server/clusterDemo && setsid sh startController.sh </dev/null >/dev/null 2>&1 &',
  );
