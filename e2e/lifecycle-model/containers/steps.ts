// The steps of a container cluster's life.
import { expect } from 'vitest';
import { imagePackage } from '@/lib/testing/container-cluster';
import { everywhere } from '@/lib/testing/sandbox';
import type { Administrator, Task } from '../administrator';
import { DISK } from '../hosts';
import { VERSIONS } from '../layouts';
import { backUp, configuring, endUpgrade, PLAIN } from '../steps';
import type { ContainerHosts } from './hosts';

type Admin = Administrator<ContainerHosts>;

const START: Task = { kind: 'start' };
/** An interruption may bring a write, after which Deck rightly refuses to go back in time. */
const UNINTERRUPTED = { interrupted: false };
const SECOND_DISK = `${DISK}/second`;
const USERS_DIRECTORIES = [
  '/data/backup',
  '/data/ddb/server/modules',
  '/data/ddb/server',
  '/root/my-scripts',
];

/** A Deck that refused everything would keep the invariants too. */
async function complete(admin: Admin, ...[task, options]: Parameters<Admin['carryOut']>): Promise<void> {
  expect(await admin.carryOut(task, options), `${task.name ?? task.kind} was completed`).toBe(true);
}

/** If all data nodes share a container, even a rolling restart must stop them together to replace it. */
function replacing({ hosts }: Admin, task: Task): Task {
  return hosts.ofRoles('agent').length === 1 ? { ...task, asks: [/^OPERATE-LAST-REPLICA$/] } : task;
}

/** Files in a container that the administrator removes are not Deck's loss. */
async function docker({ hosts, model }: Admin, command: string): Promise<void> {
  const line = `docker ${command}`;
  model.note(`behind Deck's back: ${line}`);
  const inside = await hosts.filesInside();
  await (command.startsWith('compose') ? hosts.inProjects(() => line) : everywhere(line));
  const found = await hosts.findFiles();
  model.files = model.files.filter((file) => found.includes(file) || !inside.includes(file));
}

async function writeFiles({ hosts, model, pick }: Admin): Promise<void> {
  for (const role of ['controller', 'agent']) {
    const node = pick(hosts.ofRoles(role));
    const path = await hosts.writeInside(node, pick(USERS_DIRECTORIES));
    model.files.push(path);
    model.note(`a user writes ${path} in the container of ${node.alias}`);
  }
}

async function editHarmlessly({ hosts, model }: Admin): Promise<void> {
  model.note("behind Deck's back: a harmless variable in .env and the override");
  await hosts.inProjects(() => `sed -i /^EDIT=/d .env; echo EDIT=${model.history.length} >> .env`);
  await hosts.writeOverrides(() => ({ environment: { EDIT: '$EDIT' } }));
}

async function upgrade(admin: Admin, method: 'own' | 'rolling', options = {}): Promise<void> {
  const packageId = await imagePackage(method === 'rolling' ? VERSIONS.patch : VERSIONS.next);
  await writeFiles(admin);
  await complete(
    admin,
    { kind: 'upgrade', name: `upgrade (${method})`, input: { packageId, method } },
    options,
  );
}

async function restoreOf(admin: Admin, what: string[]): Promise<Task> {
  const restore = await backUp(admin, what);
  if (!restore) throw new Error('The backup was not completed');
  return restore;
}

export const steps = {
  async restart(admin) {
    await writeFiles(admin);
    await editHarmlessly(admin);
    await complete(admin, { kind: 'restart' }, UNINTERRUPTED);
    expect(await admin.hosts.filesInside(), 'files whose container was not replaced').toEqual([]);
  },
  async rollingRestart(admin) {
    await writeFiles(admin);
    await editHarmlessly(admin);
    const aliases = admin.hosts.nodes.map(({ alias }) => alias);
    await complete(admin, replacing(admin, { kind: 'rolling-restart', input: { aliases } }));
  },
  async down(admin) {
    await docker(admin, 'compose down');
    await complete(admin, START, UNINTERRUPTED);
  },
  async downAndUp(admin) {
    await docker(admin, 'compose down -v');
    await docker(admin, 'compose up -d');
    await complete(admin, START, PLAIN);
  },
  async stopAndPrune(admin) {
    await complete(admin, { kind: 'stop' }, PLAIN);
    await docker(admin, 'system prune -af');
    await complete(admin, START);
  },
  async reboot(admin) {
    await admin.reboot();
    await complete(admin, START);
  },
  async addDisk(admin) {
    const { hosts, clients } = admin;
    await writeFiles(admin);
    await everywhere(`mkdir -p ${SECOND_DISK}`);
    const first = hosts.volumeOf({ ...hosts.dataNodes()[0]!, alias: '<ALIAS>' });
    const task = await configuring(admin, 'volumes', `${first},${SECOND_DISK}/<ALIAS>`);
    await complete(admin, replacing(admin, task));
    await clients.create('later', 'OLAP');
    const chunks = await everywhere(`find ${SECOND_DISK} -type f -path '*/later/*'`);
    expect(chunks.join(''), "new chunks on the host's second disk").not.toBe('');
  },
  async restore(admin) {
    const restore = await restoreOf(admin, admin.pick([['metadata'], ['metadata', 'configuration']]));
    await complete(admin, restore, UNINTERRUPTED);
  },
  async upgradeAndRollBack(admin) {
    await admin.setWriter(false);
    await upgrade(admin, 'own', UNINTERRUPTED);
    await writeFiles(admin);
    await docker(admin, 'system prune -af');
    await complete(admin, await endUpgrade('upgrade-rollback'), UNINTERRUPTED);
  },
  /** The backup is from the time of the older image. */
  async upgradeAndRestoreConfiguration(admin) {
    const restore = await restoreOf(admin, ['configuration']);
    await admin.setWriter(true);
    // A rolling upgrade stops a whole host at a time.
    const canRoll = new Set(admin.hosts.controllers().map(({ host }) => host)).size > 1;
    await upgrade(admin, canRoll ? admin.pick(['own', 'rolling'] as const) : 'own');
    await complete(admin, await endUpgrade('upgrade-finalize'), PLAIN);
    await complete(admin, { ...restore, rewinds: false }, PLAIN);
  },
} satisfies Record<string, (admin: Admin) => Promise<void>>;

export type Step = keyof typeof steps;
