import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { containerPaths } from '@/lib/core/topology/compose';
import { localContext } from '@/lib/testing/local-host';
import { dirForFile } from '@/lib/testing/temp-dir';
import { endContainers } from './old-containers';

vi.mock('@/lib/cluster/installations/process/processes', () => ({ processesOf: async () => [] }));
vi.mock('@/lib/cluster/installations/process/terminate', () => ({ terminate: async () => {} }));

const base = dirForFile('deck-old-containers-');
const dir = join(base, "it's");

/** A fake Docker that keeps each container's restart policy and retry count in a file. */
const docker = `#!/bin/sh
case "$1" in
inspect) cat "${base}/$4" ;;
update) policy=\${2#*=}; shift 2
  case $policy in *:*) ;; *) policy=$policy:0 ;; esac
  for id; do echo "$policy" | tr : ' ' > "${base}/$id"; done ;;
esac`;

test('the old containers get their restart policies back from a script, also after a repeated step', async () => {
  writeFileSync(join(base, 'docker'), docker, { mode: 0o755 });
  vi.stubEnv('PATH', `${base}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const before = ['always 0', 'on-failure 3', 'no 0', 'unless-stopped 0'];
  const ids = before.map((_, at) => String(at).repeat(64));
  for (const [at, id] of ids.entries()) writeFileSync(join(base, id), `${before[at]}\n`);
  const policies = () => ids.map((id) => readFileSync(join(base, id), 'utf8').trim());
  const end = (role: 'agent' | 'controller', containers: string[]) =>
    endContainers.apply(localContext(), { dir, places: containerPaths(dir), role, containers });
  await end('agent', ids.slice(0, 3));
  await end('agent', ids.slice(0, 3));
  await end('controller', ids.slice(3));
  expect(policies()).toEqual(ids.map(() => 'no 0'));
  execFileSync('sh', [join(dir, '.deck/restore-restart-policies.sh')], { env: process.env });
  expect(policies()).toEqual(before);
});
