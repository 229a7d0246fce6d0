import { afterAll, describe, expect, it } from 'vitest';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { Role } from '@/lib/core/topology/spec';
import { onHost, sandboxTarget } from '@/lib/testing/ssh/sandbox';
import { processesOn } from './process-facts';

const dir = '/opt/deck-status';
const binary = `${dir}/server/dolphindb`;
const node = (alias: string, role: Role) => ({ dir, alias, role, hostId: 'h', address: 'h', port: 1 });
const nodes = [node('controller1', 'controller'), node('d1', 'datanode'), node('d2', 'datanode')];

describe.skipIf(!process.env.SANDBOX_HOSTS)('node processes inspected over SSH', () => {
  afterAll(async () => {
    await onHost(0, `pkill -9 -x dolphindb; rm -rf ${dir}`);
  });

  it('distinguishes running, frozen and missing processes', async () => {
    await onHost(0, `mkdir -p ${dir}/server && cp "$(readlink -f /bin/sh)" ${binary}`);
    const loop = `${binary} -c 'while :; do sleep 0.2; done'`;
    const start = (args: string) => onHost(0, `${loop} ${args} </dev/null >/dev/null 2>&1 & echo $!`);
    const home = pathsOf({ dir }).data;
    await start(`-mode controller -home ${home} -config ${fileOf({ dir }, 'controller.cfg')}`);
    const pid = await start(`-mode datanode -home ${home}/d1 -localSite h:1:d1`);
    await start('-mode datanode -home /opt/another-cluster/d2 -localSite h:1:d2');
    const host = await sandboxTarget(0);
    const states = async () =>
      [...(await processesOn(host, nodes))].map(([alias, { state }]) => `${alias} ${state}`);
    expect(await states()).toEqual(['controller1 running', 'd1 running', 'd2 none']);
    await onHost(0, `kill -STOP ${pid}`);
    await expect.poll(states).toEqual(['controller1 running', 'd1 frozen', 'd2 none']);
  });
});
