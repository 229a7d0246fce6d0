import { readFileSync } from 'node:fs';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { probeHostKey } from '@/lib/protocols/ssh/host-key';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';

/** Returns a variable of the sandbox that this process runs in. Throws if it is not set. */
export function sandbox(name: string): string {
  const value = process.env[`SANDBOX_${name}`];
  if (!value) throw new Error(`SANDBOX_${name} is not set: start this with \`npm run bench\`.`);
  return value;
}

/** Returns the sandbox's hosts as root SSH targets, each pinned to its current host key. */
export function targets(): Promise<SshTarget[]> {
  const privateKey = readFileSync(sandbox('KEY'), 'utf8');
  return Promise.all(
    sandbox('HOSTS')
      .split(' ')
      .map(async (address) => {
        const { fingerprint } = await probeHostKey(address, 22, { timeoutMs: 30_000 });
        return {
          address,
          port: 22,
          username: 'root',
          privateKey,
          sudo: 'nopasswd' as const,
          hostKey: fingerprint,
        };
      }),
  );
}

/** Runs `work` on all hosts in parallel, opening and closing a separate connection for each. */
export function onEach<T>(hosts: SshTarget[], work: (host: HostConnection) => Promise<T>): Promise<T[]> {
  return Promise.all(
    hosts.map(async (target) => {
      const host = await connectHost(target, { timeoutMs: 60_000 });
      try {
        return await work(host);
      } finally {
        host.close();
      }
    }),
  );
}
