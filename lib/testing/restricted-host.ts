import { chmodSync, writeFileSync } from 'node:fs';
import { shell } from '@/lib/core/commands/quote';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { localHost } from './local-host';
import { dirForTest } from './temp-dir';

const OBEY_MODES =
  process.getuid?.() === 0
    ? ['setpriv', '--inh-caps=-all', '--bounding-set=-dac_override,-dac_read_search']
    : [];

/** Returns the local machine as a host on which file modes bind root too, and `programs` are these shell scripts. */
export function restrictedHost(programs: Record<string, string> = {}): HostConnection {
  const bin = dirForTest('deck-programs-');
  for (const [name, script] of Object.entries(programs))
    writeFileSync(`${bin}/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const host = localHost();
  return {
    ...host,
    exec: (command, options) =>
      host.exec(shell`LC_ALL=C PATH=${bin}:$PATH ${OBEY_MODES} sh -c ${command}`, options),
  };
}

/** Sets a path's mode to 0 while `work` runs. */
export async function whileClosed(path: string, work: () => Promise<unknown>): Promise<void> {
  chmodSync(path, 0);
  await work().finally(() => chmodSync(path, 0o755));
}

/** A `sync` on a failing disk. Without arguments it reports nothing, like the real one. */
export const FAILING_SYNC = `case $1 in --help) echo '-f, --file-system';; ?*) echo 'sync: Input/output error' >&2; exit 1;; esac`;
