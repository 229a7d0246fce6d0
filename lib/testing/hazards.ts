// The rows of the hazard table.

import { appendFileSync, cpSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { expect } from 'vitest';
import type { ContainerSettings } from '@/lib/cluster/installations/containers/project';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import { usualCommand } from '@/lib/cluster/installations/process/systemd-unit';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configFileOf } from '@/lib/core/topology/roles';
import { homeOf, licenceUntil, put, scriptOf } from '@/lib/testing/local-cluster';
import type { LocalDocker } from './local-docker';

type Override = (next: ContainerSettings) => Partial<ContainerSettings>;
type Hazard = [
  name: string,
  rule: RegExp | undefined,
  plant: (tools: ReturnType<typeof toolsFor>) => unknown,
  silent?: Record<string, string | undefined>,
  firmnessIn?: (kind: string) => object,
];

export function toolsFor(cluster: ResolvedCluster & { docker: LocalDocker }) {
  const [keeper] = controllersOf(cluster) as [NodeArgs];
  const [holder] = dataHoldersOf(cluster) as [NodeArgs];
  const own = fileOf(keeper, configFileOf(keeper));
  return {
    keeper,
    docker: cluster.docker,
    // An image that the host lacks keeps the review from trying the settings in a real container.
    override(change: Override) {
      for (const { next, present } of Object.values(cluster.docker.services)) {
        Object.assign(next, { imageId: undefined }, change(next));
        present.isOutdated = true;
      }
    },
    storage: `${homeOf(holder)}/storage`,
    disk: `${holder.dir}/disk`,
    edit: (change: (text: string) => string) => put(own, change(readFileSync(own, 'utf8'))),
    set: (line: string) =>
      appendFileSync(
        fileOf(keeper, configFileOf(holder)),
        `${holder === keeper ? '' : `${holder.alias}.`}${line}\n`,
      ),
  };
}

export const copy = (from: string, to: string) => cpSync(from, to, { recursive: true });
const RESTORED = { restore: 'the backup repairs it', 'upgrade-rollback': 'the backup repairs it' };
const REPLACED = {
  containers: 'the executable is in the image',
  upgrade: 'the new package repairs it',
  'continue-upgrade': 'the new package repairs it',
  'upgrade-rollback': 'the backup repairs it',
};
const MISSING = /START-DATA-MISSING|RESTORE-STORAGE-MOVED/;

/** Each hazard with its finding, and the operations and layouts that must stay silent, with the reason. */
export const HAZARDS: Hazard[] = [
  ['nothing', undefined, () => {}],
  [
    'the same data through a link',
    undefined,
    ({ set, storage, disk }) => {
      symlinkSync(storage, disk);
      set(`volumes=${disk}`);
    },
  ],
  [
    'a complete copy that the former path does not lead to',
    /START-LINK-MISSING/,
    ({ set, storage, disk }) => {
      copy(storage, disk);
      set(`volumes=${disk}`);
    },
    RESTORED,
  ],
  [
    'a volume that a copy has replaced',
    /START-DATA-STALE/,
    ({ storage, disk }) => {
      renameSync(storage, disk);
      copy(disk, storage);
    },
  ],
  [
    'a volume that cannot be read',
    /START-UNCHECKED/,
    ({ storage }) => {
      rmSync(`${storage}/CHUNKS`, { recursive: true });
      symlinkSync('CHUNKS', `${storage}/CHUNKS`);
    },
  ],
  [
    'a moved volume with its link, and a further volume',
    undefined,
    ({ set, storage, disk }) => {
      renameSync(storage, disk);
      symlinkSync(disk, storage);
      set(`volumes=${disk},${disk}2`);
    },
  ],
  ['a disk that is not mounted', /START-DATA-MISSING/, ({ storage }) => rmSync(storage, { recursive: true })],
  ['a new first volume', MISSING, ({ set, storage, disk }) => set(`volumes=${disk},${storage}`), RESTORED],
  ['an empty redo directory', MISSING, ({ set, disk }) => set(`redoLogDir=${disk}`), RESTORED],
  [
    'an empty dfsMetaDir',
    MISSING,
    ({ edit, disk }) => edit((text) => `${text}dfsMetaDir=${disk}\n`),
    RESTORED,
  ],
  [
    'a stale copy',
    /START-DATA-STALE|RESTORE-STORAGE-MOVED/,
    ({ set, storage, disk }) => {
      copy(storage, disk);
      put(`${storage}/CHUNKS/prices/2/t/price.col`, 'new rows');
      set(`volumes=${disk}`);
    },
    RESTORED,
  ],
  [
    'data in the spill directory',
    /V-PTH-14/,
    ({ set, storage, disk }) => {
      symlinkSync(storage, disk);
      set(`tempResultsSpillDir=${disk}`);
    },
    RESTORED,
  ],
  ['a blank first line', /START-CONFIG/, ({ edit }) => edit((text) => `\n${text}`), RESTORED],
  [
    'another alias',
    /CONFIG-IDENTITY/,
    ({ edit, keeper }) => edit((text) => text.replace(keeper.alias, 'other')),
    RESTORED,
  ],
  [
    'an expired licence',
    /START-LICENCE/,
    ({ keeper }) => put(pathsOf(keeper).licence, licenceUntil('2020.01.01')),
    { licence: 'the new licence repairs it' },
  ],
  [
    'a deleted start script',
    /START-ACCESS/,
    ({ keeper }) => rmSync(scriptOf(keeper)),
    { containers: 'a container has no start script' },
  ],
  ['a deleted executable', /START-INSTALLATION/, ({ keeper }) => rmSync(pathsOf(keeper).binary), REPLACED],
  [
    'a certificate without its key',
    /START-CERTIFICATE/,
    ({ edit, keeper }) => {
      put(`${homeOf(keeper)}/keys/server.crt`, '');
      edit((text) => `${text}enableHTTPS=true\n`);
    },
    RESTORED,
  ],
  [
    'another home in the launcher',
    /LAUNCH-OPTIONS/,
    ({ keeper, disk }) =>
      put(
        scriptOf(keeper),
        `nohup ${pathsOf(keeper).binary} ${usualCommand(keeper).slice(1).join(' ')} -home ${disk} &`,
      ),
    { containers: 'a container has no start script' },
  ],
];

const mounting =
  (mount: { source: string; target: string; readOnly?: boolean }): Override =>
  (next) => ({
    mounts: [...next.mounts, { type: 'bind', readOnly: false, ...mount }],
  });
const KEEPS = {
  'rolling-restart': 'restarted one by one, the nodes keep their container',
  configure: 'restarted one by one, the nodes keep their container',
};
const NEW_IMAGE = { ...REPLACED, containers: undefined };

/** The same for containers alone. A hazard that only warns has its firmness last. */
export const CONTAINER_HAZARDS: Hazard[] = [
  ['a harmless override', undefined, ({ override }) => override(() => ({ environment: { MINE: '1' } }))],
  ['a Compose error', /CONTAINER-COMPOSE/, ({ docker }) => Object.assign(docker, { error: 'mem_limt' })],
  [
    'another image',
    /CONTAINER-IMAGE/,
    ({ override }) => override(() => ({ image: 'dolphindb:v2' })),
    NEW_IMAGE,
  ],
  [
    'another home in the command',
    /LAUNCH-OPTIONS/,
    ({ override, disk }) => override(({ command }) => ({ command: [...command, '-home', disk] })),
  ],
  [
    'a mount that hides the data',
    MISSING,
    ({ override, disk, storage }) => override(mounting({ source: disk, target: storage })),
    KEEPS,
  ],
  [
    'a mount inside a volume',
    MISSING,
    ({ override, disk, storage }) => override(mounting({ source: disk, target: `${storage}/CHUNKS` })),
    KEEPS,
  ],
  [
    'config files from elsewhere',
    /CONTAINER-OTHER-CONFIG/,
    ({ override, disk, keeper }) => override(mounting({ source: disk, target: pathsOf(keeper).config })),
  ],
  [
    'the host’s processes',
    /CONTAINER-PID/,
    ({ override }) => override(() => ({ sharesProcesses: true })),
    KEEPS,
  ],
  [
    'a read-only home',
    /CONTAINER-PLACE/,
    ({ override, keeper }) =>
      override(mounting({ source: homeOf(keeper), target: homeOf(keeper), readOnly: true })),
  ],
  [
    'a directory that cannot be mounted',
    /CONTAINER-PLACE/,
    ({ set }) => set('persistenceDir=/data'),
    RESTORED,
  ],
  [
    'a mount without its source',
    /CONTAINER-SOURCE/,
    ({ docker, disk }) => {
      for (const each of Object.values(docker.services.controller))
        Object.assign(each, mounting({ source: disk, target: '/backup' })(each));
    },
  ],
  [
    'a private network',
    /CONTAINER-SETTINGS/,
    ({ override }) => override(() => ({ hostNetwork: false })),
    {},
    () => ({ accept: expect.any(String) }),
  ],
  [
    'files in a container that is replaced',
    /CONTAINER-FILES/,
    ({ docker, override }) => {
      docker.held = ['/data/backup'];
      override(() => ({}));
    },
    { stop: 'a stop removes no container', 'maintenance-enter': 'it only stops' },
    () => ({ seen: '/data/backup' }),
  ],
  [
    'data inside the container',
    /CONTAINER-DATA-INSIDE/,
    ({ docker, set }) => {
      docker.held = ['/data/streams'];
      set('persistenceDir=/data');
    },
    {},
    // The others keep the container, and need no copy of the metadata.
    (kind) => ({ severity: /upgrade|backup|restore|setup/.test(kind) ? 'error' : 'warning' }),
  ],
];
