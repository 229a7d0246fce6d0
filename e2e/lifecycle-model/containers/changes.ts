// Changes to Compose projects and disks behind Deck's back.
import { imageOf } from '@/lib/testing/images';
import { type Change, type State, type Undo, WRONG, whileRunning } from '../changes';
import { DISK } from '../hosts';
import { type ContainerHosts, OVERRIDE } from './hosts';

type ContainerChange = (hosts: ContainerHosts) => Promise<Undo>;

/** It converts the metadata, so the cluster's own image cannot start after it. */
const newerImage = (): string => imageOf('3.00.4').fileName;

function overridden(settings: Parameters<ContainerHosts['writeOverrides']>[0]): ContainerChange {
  return async (hosts) => {
    await hosts.inProjects(() => `test ! -e ${OVERRIDE} || mv ${OVERRIDE} override.old`);
    await hosts.writeOverrides(settings);
    return () =>
      hosts.inProjects(() => `rm ${OVERRIDE}; test ! -e override.old || mv override.old ${OVERRIDE}`);
  };
}

/** Comments out a variable and sets it again. If Deck has replaced the new value since, its value stays. */
function inEnv(name: string, value: () => string): ContainerChange {
  return async (hosts) => {
    const line = `${name}=${value()}`;
    await hosts.inProjects(() => `sed -i 's/^${name}=/#&/' .env; echo ${line} >> .env`);
    return () =>
      hosts.inProjects(
        () =>
          `if grep -qx ${line} .env; then sed -i '/^${name}=/d; s/^#${name}=/${name}=/' .env; fi; sed -i '/^#${name}=/d' .env`,
      );
  };
}

async function removeDisk(hosts: ContainerHosts): Promise<Undo> {
  const nodes = hosts.dataNodes();
  await hosts.each(nodes, (node) => `mkdir -p ${DISK}; mv ${hosts.volumeOf(node)} ${DISK}/${node.alias}`);
  return () =>
    hosts.each(
      nodes,
      (node) => `rm -rf ${hosts.volumeOf(node)}; mv ${DISK}/${node.alias} ${hosts.volumeOf(node)}`,
    );
}

const anyTime = {
  'a typo in the override': overridden(() => ({ mem_limt: '8g' })),
  'a pinned image': (hosts) => {
    const image = newerImage();
    return overridden(({ role }) => (role === 'agent' ? { image } : {}))(hosts);
  },
  'a mount that hides the chunks': async (hosts) => {
    await hosts.each(hosts.dataNodes(), ({ alias }) => `mkdir -p ${WRONG}/${alias}`);
    return overridden((_, dataNodes) => ({
      volumes: dataNodes.map((node) => `${WRONG}/${node.alias}:${hosts.volumeOf(node)}`),
    }))(hosts);
  },
  'an anonymous volume that hides the metadata': overridden(({ role, dir }) =>
    role === 'controller' ? { volumes: [`${dir}/data`] } : {},
  ),
  'a newer image in .env': inEnv('IMAGE', newerImage),
  'no image in .env': inEnv('IMAGE', () => ''),
} satisfies Record<string, ContainerChange>;

const whileStopped = {
  'a missing data disk': removeDisk,
  // Docker starts the containers at boot, before Deck can look.
  'a reboot without the data disk': async (hosts) => {
    const undo = await removeDisk(hosts);
    await hosts.reboot('stop');
    return undo;
  },
} satisfies Record<string, ContainerChange>;

export type Hazard = keyof typeof anyTime | keyof typeof whileStopped;

export function hazardsOf(hosts: ContainerHosts, state: State): [string, Change][] {
  const all: Record<string, ContainerChange> = {
    ...anyTime,
    ...(state === 'stopped' ? whileStopped : whileRunning),
  };
  return Object.entries(all).map(([name, change]) => [name, () => change(hosts)]);
}
