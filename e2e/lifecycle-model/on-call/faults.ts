// What goes wrong, and how a person puts it right when Deck asks for that.
import { expect } from 'vitest';
import { killEverything } from '@/e2e/support/hosts';
import type { Intent } from '@/lib/change-control/intent';
import type { Task } from '@/lib/state/answers';
import { addresses } from '@/lib/testing/sandbox';
import { crash, fault, onHost } from '@/lib/testing/ssh/sandbox';
import type { Pick } from '../../hand-built/random';
import { ask } from '../deck';
import { homeOf, type Node } from '../hosts';
import type { Model } from '../model';
import type { Api } from './api';
import type { Applications } from './applications';

/** A fault that lasts until someone acts on the host. */
export interface Damage {
  host: string;
  /** The tasks that lead a person to it. */
  tasks: Task[];
  /** Absent if the host never returns. */
  mend?(): Promise<unknown>;
  /** Deck reaches none of the host's nodes. */
  isSilent?: boolean;
  /** An operation can end it too. */
  isOver?(): Promise<boolean>;
}

export interface Scene {
  api: Api;
  clients: Applications;
  model: Model;
  pick: Pick;
  host: string;
  /** Those of the host. */
  nodes: Node[];
  upgradeInput(): Promise<object>;
}

const sh = (host: string, line: string): Promise<string> => onHost(addresses.indexOf(host), line);
const power = (host: string, kind: string): Promise<void> => fault(addresses.indexOf(host), kind);
const holdsData = ({ role }: Node): boolean => role === 'datanode' || role === 'single';
const pidOf = ({ port }: Node): string => `ss -Hltnp 'sport = :${port}' | grep -oP 'pid=\\K\\d+'`;

function anyNode({ pick, nodes, model }: Scene): Node {
  const node = pick(nodes.filter(({ role }) => role !== 'agent'));
  model.note(`the node is ${node.alias}`);
  return node;
}

async function boot(host: string): Promise<void> {
  await power(host, 'start');
  await sh(host, `! command -v docker || timeout 120 sh -c 'until docker info; do sleep 0.2; done'`);
}

/** Filters a host's incoming packets, and returns the function that stops it. */
async function filter(host: string, rule: string): Promise<() => Promise<unknown>> {
  const chain = 'add chain inet fault in { type filter hook input priority 0; }';
  await sh(host, `nft 'add table inet fault; ${chain}; add rule inet fault in ${rule}'`);
  return () => sh(host, 'nft delete table inet fault');
}

/** Interrupts a run after it has stopped some nodes. */
async function interrupt({ api, pick, model }: Scene, intent: Intent): Promise<undefined> {
  const by = pick(['cancel', 'shutdown'] as const);
  const stage = (keys: string[]): number => {
    const first = keys.findIndex((key) => key.includes('stop'));
    return Math.max(first, 0) + pick([0, 1, 2].filter((later) => first + later < keys.length - 1));
  };
  const { cutIn, detail } = await ask(intent, { by, when: 'after', stage });
  expect(cutIn, detail).toBeDefined();
  model.note(`${by} in ${cutIn}`);
  if (by === 'shutdown') await api.startJobs();
}

type Fault = (scene: Scene) => Promise<Damage | undefined>;

/** These need a sound cluster, so they come first. */
export const BY_DECK = {
  async maintenance({ api, host }): Promise<undefined> {
    await api.operate({ operation: 'maintenance-enter', input: { host } });
  },
  async 'deliberate stop'({ api, nodes }): Promise<undefined> {
    await api.operate({
      operation: 'stop',
      input: {
        aliases: nodes
          .filter(holdsData)
          .slice(0, 1)
          .map(({ alias }) => alias),
      },
    });
  },
  'interrupted restart': (scene) =>
    interrupt(scene, { kind: 'restart', input: { clusterId: scene.api.clusterId } }),
  'interrupted upgrade': async (scene) =>
    interrupt(scene, {
      kind: 'upgrade',
      input: { clusterId: scene.api.clusterId, ...(await scene.upgradeInput()) },
    }),
} satisfies Record<string, Fault>;

const ON_HOST = {
  async 'host off'({ host }) {
    await power(host, 'poweroff');
    return { host, tasks: ['bring-host-back'], isSilent: true, mend: () => boot(host) };
  },
  async 'host lost'({ host }) {
    await power(host, 'poweroff');
    return { host, tasks: ['bring-host-back'], isSilent: true };
  },
  async reboot({ host }): Promise<undefined> {
    await power(host, 'kill');
    await boot(host);
  },
  async 'emptied host'({ host }): Promise<undefined> {
    await sh(host, `${killEverything}\nrm -rf /opt/dolphindb*`);
  },
  async 'killed node'(scene): Promise<undefined> {
    await sh(scene.host, crash(pidOf(anyNode(scene))));
  },
  async 'frozen node'(scene) {
    const { host } = scene;
    const pid = await sh(host, `${pidOf(anyNode(scene))} || true`);
    if (!pid) return undefined;
    await sh(host, `kill -STOP ${pid}`);
    const isOver = async () => !(await sh(host, `ps -o state= ${pid} || true`)).includes('T');
    return { host, tasks: ['repair-node'], isOver, mend: () => sh(host, crash(`echo ${pid}`)) };
  },
  async 'cut from peers'({ host }) {
    const peers = addresses.filter((address) => address !== host);
    return { host, tasks: ['repair-network'], mend: await filter(host, `ip saddr { ${peers} } drop`) };
  },
  async 'hidden from Deck'({ host, nodes, clients }) {
    // The applications share Deck's address, so they get a second one of the host.
    const second = host.replace(/\d+$/, (last) => String(Number(last) + 100));
    await sh(host, `ip address add ${second}/32 dev eth0 label eth0:fault`);
    for (const { port } of nodes.filter(holdsData)) clients.sites.add(`${second}:${port}`);
    const mend = await filter(host, `ip saddr ${host.replace(/\d+$/, '1')} ip daddr ${host} drop`);
    // Without a peer to ask, Deck cannot tell this from a dead host.
    return { host, tasks: ['restore-access', 'bring-host-back'], isSilent: true, mend };
  },
  async 'SSH down'({ host }) {
    const mend = await filter(host, 'tcp dport 22 reject with tcp reset');
    return { host, tasks: ['restore-ssh', 'bring-host-back'], mend };
  },
  /** A full copy hides the volume. Its log ends with a page, so that no write fits. */
  async 'full disk'({ host, nodes, clients }) {
    const node = nodes.find(holdsData)!;
    const volume = `${node.dir}/server/${homeOf(node)}/storage`;
    await clients.stopWriter();
    await sh(
      host,
      `set -e; copy=$(mktemp -d); mount -t tmpfs -o size=4m full $copy; cp -a ${volume}/. $copy
      yes '' >> $copy/CHUNK_METADATA/editlog.0 || true; mount --bind $copy ${volume}; umount $copy`,
    );
    clients.startWriter();
    return { host, tasks: ['repair-disk'], mend: () => sh(host, `umount -l ${volume}`) };
  },
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof BY_DECK | keyof typeof ON_HOST;
export const FAULTS: Record<FaultName, Fault> = { ...BY_DECK, ...ON_HOST };

export async function undoFaults(): Promise<void> {
  const undo = async (host: string): Promise<void> => {
    await power(host, 'mend');
    await sh(
      host,
      `nft delete table inet fault; ip -4 address flush dev eth0 label eth0:fault
      ${killEverything}; findmnt -rno TARGET -S full | xargs -r umount -l`,
    );
  };
  await Promise.all(addresses.map(undo));
}
