// The faults of the hour. Host 0 has datanode1, and so on.
import { expect } from 'vitest';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { crash, fault, onHost } from '@/lib/testing/ssh/sandbox';
import { setTiming } from '../../busy/scene';
import type { Traits } from '../record';

export interface Stage {
  hold(seconds: number): Promise<unknown>;
  restartDeck(): Promise<void>;
  restartCluster(): Promise<void>;
}

export interface HostScene extends Traits {
  keepsRedundancy?: boolean;
  strike(stage: Stage): Promise<unknown>;
  /** Runs even if `strike` fails. */
  mend?(): Promise<unknown>;
}

export const DOCUMENTED = { heartbeatsOnly: true, realElections: true };
const VOLUME = '/opt/dolphindb/server/clusterDemo/data/datanode2/storage';
const RETURN = { interval: 2000, timeout: 240_000 };

const nodes = () => sandboxSpec({ dataNodes: 3 }).nodes;

function pidOf(host: number, role: string): string {
  const node = nodes().find((each) => each.host === addresses[host] && each.role === role);
  return `ss -Hltnp 'sport = :${node?.port}' | grep -oP 'pid=\\K\\d+'`;
}

const signal = (name: string, hosts: number[], role = 'datanode'): Promise<unknown> =>
  Promise.all(hosts.map((host) => onHost(host, `${pidOf(host, role)} | xargs -r kill -${name}`)));

const listens = (host: number, role: string): Promise<void> =>
  expect.poll(() => onHost(host, pidOf(host, role)), RETURN).toBeTruthy();

export async function untilAllListen(): Promise<void> {
  for (const { host, role } of nodes()) await listens(addresses.indexOf(host), role);
}

export const HUNG_NODES: HostScene = {
  name: 'two hung nodes',
  causes: 1,
  strike: ({ hold }) => signal('STOP', [0, 1]).then(() => hold(120)),
  mend: () => signal('CONT', [0, 1]),
};

export const SCENES: HostScene[] = [
  HUNG_NODES,
  {
    name: 'read-only disk',
    causes: 1,
    probeOnly: true,
    async strike({ hold }) {
      await onHost(1, `mount --bind ${VOLUME} ${VOLUME} && mount -o remount,bind,ro ${VOLUME}`);
      await hold(150);
    },
    mend: () => onHost(1, `mount -o remount,bind,rw ${VOLUME} && umount -l ${VOLUME}`),
  },
  { name: 'rolling restart', causes: 0, strike: (stage) => stage.restartCluster() },
  {
    name: 'host lost, and Deck restarts',
    causes: 1,
    async strike({ hold, restartDeck }) {
      await fault(2, 'poweroff');
      await hold(90);
      await restartDeck();
      await hold(70);
    },
    mend: () => fault(2, 'start'),
  },
  {
    name: 'two nodes stall for 12 s in 15',
    causes: 1,
    flaps: true,
    async strike({ hold }) {
      for (let round = 0; round < 12; round++) {
        await signal('STOP', [0, 1]).then(() => hold(12));
        await signal('CONT', [0, 1]).then(() => hold(3));
      }
    },
    mend: () => signal('CONT', [0, 1]),
  },
  {
    name: 'crash loop',
    causes: 1,
    flaps: true,
    async strike({ hold }) {
      for (let round = 0; round < 4; round++) {
        if (round > 0) await listens(2, 'datanode').then(() => hold(20));
        await onHost(2, crash(pidOf(2, 'datanode')));
      }
    },
  },
];

/** These fill what is left of the hour. */
export const FURTHER_SCENES: HostScene[] = [
  {
    name: 'two hung controllers',
    causes: 1,
    strike: ({ hold }) => signal('STOP', [0, 1], 'controller').then(() => hold(100)),
    mend: () => signal('CONT', [0, 1], 'controller'),
  },
  {
    name: 'slow replies',
    causes: 1,
    keepsRedundancy: true,
    strike: ({ hold }) => setTiming({ ...DOCUMENTED, replyMs: 4000 }).then(() => hold(120)),
    mend: () => setTiming(DOCUMENTED),
  },
  { name: 'Deck restarts', causes: 0, keepsRedundancy: true, strike: (stage) => stage.restartDeck() },
];
