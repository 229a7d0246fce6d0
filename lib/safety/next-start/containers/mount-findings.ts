// Says which directories of a container would not be the host's. Pure.

import { hostPathOf, mountOf } from '@/lib/cluster/installations/containers/mounts';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { IMAGE_PROGRAMS, isMountable, whyUnmountable } from '@/lib/core/topology/mountable';
import type { Put } from '@/lib/runs/action';
import type { NextContainer } from './next-container';
import { isStorage, type Written } from './state';

const listed = (all: Written[]): { seen: string; covers: string[] } => {
  const covers = [...new Set(all.map(({ parameter, path }) => `${parameter}: ${path}`))];
  return { seen: covers.join('\n'), covers };
};

/** Returns the directories that a node could not write to on the host. Logs and caches may be on any mount. */
export function misplaced({ written, mounts, inside, detached }: NextContainer, alias: string): Written[] {
  return written.filter((each) => {
    if (!mounts || each.alias !== alias || inside.some(({ path }) => path === each.path)) return false;
    const mount = mountOf(mounts, each.path);
    if (mount?.readOnly) return each.parameter !== 'TDEKeyDir';
    if (detached.includes(each.path)) return true;
    return isStorage(each)
      ? !hostPathOf(mounts, each.path)
      : !mount && isMountable(each.path) && inside.length === 0;
  });
}

export function placeFindings(container: NextContainer, node: NodeArgs): Finding[] {
  const all = misplaced(container, node.alias);
  if (all.length === 0) return [];
  const names = [...new Set([...container.running, node.alias])];
  const unmountable = all.find(({ path }) => !isMountable(path));
  const remedy = container.isIdle
    ? {
        en: `In the Compose files in ${container.project}, remove the read-only, tmpfs or anonymous mount that covers each listed directory.`,
        zh: `请在 ${container.project} 的 Compose 文件中，删除覆盖所列目录的只读挂载、tmpfs 挂载或匿名卷。`,
      }
    : {
        en: `A running container cannot get a new mount. Restart ${names.join(', ')} together, and Deck adds it. If the node is new, add it without starting it first.`,
        zh: `运行中的容器无法添加挂载。请同时重启 ${names.join('、')}，Deck 会添加挂载。如果是新节点，请先添加但不启动。`,
      };
  return [
    finding.error('CONTAINER-PLACE', {
      en: `${node.alias} could not write to the listed directories on ${node.address}, because its container does not mount them for writing. What it wrote there would be lost with the container.`,
      zh: `${node.alias} 的容器没有以可写方式挂载 ${node.address} 上的所列目录，写入其中的数据会随容器一起丢失。`,
      ...about(node),
      ...listed(all),
      accept: 'word',
      remedy: unmountable ? whyUnmountable(unmountable.path) : remedy,
    }),
  ];
}

/** `usesMetadata`: the plan backs metadata up or restores it, which it does at the configured paths on the host. So does a move of the node `moving`. */
export function insideFindings(container: NextContainer, usesMetadata: boolean, moving?: string): Finding[] {
  const { node, inside, isUpgraded, written, mounts, present } = container;
  const isElsewhere = ({ path }: Written): boolean =>
    [mounts, present?.mounts].some((each) => each && (hostPathOf(each, path) ?? path) !== path);
  // Only the first volume holds metadata.
  const hasMetadata = (dir: Written): boolean =>
    !/volumes/i.test(dir.parameter) ||
    dir === written.find(({ alias, parameter }) => alias === dir.alias && parameter === 'volumes');
  const isUsed = (dir: Written): boolean =>
    moving ? dir.alias === moving : usesMetadata && hasMetadata(dir);
  const elsewhere = written.filter((each) => isStorage(each) && isUsed(each) && isElsewhere(each));
  return [
    finding[isUpgraded || usesMetadata ? 'error' : 'warning']('CONTAINER-DATA-INSIDE', {
      en: `The listed data exists only inside the container of ${node.alias} on ${node.address}. Deck cannot back it up, and will not replace that container.`,
      zh: `所列数据只存在于 ${node.address} 上 ${node.alias} 的容器内。Deck 无法备份这些数据，也不会替换该容器。`,
      ...about(node),
      ...listed(inside),
      remedy: {
        en: 'Choose “Move data to the host…” on the Health page. Until then, do not run “docker compose down”, “up” or any prune command.',
        zh: '请在健康页面选择“将数据迁移到主机…”。在此之前，请勿执行“docker compose down”、“up”或任何 prune 命令。',
        targets: ['operation container-repair'],
      },
    }),
    finding.error('CONTAINER-ELSEWHERE', {
      en: `The container of ${node.alias} mounts the listed directories from other paths on ${node.address}. ${moving ? `A move would not copy the data of ${moving}` : 'A metadata backup, restore or rollback would miss their files, or use an old copy'}.`,
      zh: `${node.alias} 的容器从 ${node.address} 上的其他路径挂载所列目录，${moving ? `迁移不会复制 ${moving} 的数据` : '元数据备份、恢复或回退会遗漏其中的文件，或使用旧的副本'}。`,
      ...about(node),
      ...listed(elsewhere),
      ...(!moving && { accept: 'word' }),
      remedy: {
        en: 'Stop the nodes and make the files available at the listed paths on the host, for example with a bind mount in /etc/fstab. Then remove those mounts from the Compose files, and start the nodes.',
        zh: '请停止节点，将文件放到主机上的所列路径（例如在 /etc/fstab 中配置 bind 挂载），再从 Compose 文件中删除这些挂载，然后启动节点。',
      },
    }),
  ].filter(({ seen }) => seen);
}

/** Only a node's data and configuration move with it. */
export function leftBehindFindings({ next, written, project }: NextContainer, node: NodeArgs): Finding[] {
  const own = (next?.mounts ?? []).filter(
    ({ target }) =>
      !/^\/etc\/(localtime|machine-id)$/.test(target) && !written.some(({ path }) => isWithin(path, target)),
  );
  const covers = [
    ...own.map(({ target }) => `volumes: ${target}`),
    ...Object.keys(next?.environment ?? {}).map((name) => `environment: ${name}`),
  ];
  if (covers.length === 0) return [];
  return [
    finding.warning('CONTAINER-LEFT-BEHIND', {
      en: `The listed settings of the Compose project ${project} on ${node.address} do not move with ${node.alias}.`,
      zh: `${node.address} 上 Compose 项目 ${project} 的所列设置不会随 ${node.alias} 迁移。`,
      ...about(node),
      seen: covers.join('\n'),
      covers,
      accept: 'read',
      remedy: {
        en: 'If the node needs them, first add an agent on the new host. Copy the mounted files there, and put the settings in its compose.override.yaml.',
        zh: '如果节点需要这些设置，请先在新主机上添加代理节点，复制所挂载的文件，并将设置写入其 compose.override.yaml。',
      },
    }),
  ];
}

/** Deck reads and writes a node's config files and licence in the installation directory. */
export function configFindings({ node, mounts, project }: NextContainer, puts: Put[]): Finding[] {
  const names = node.role === 'agent' ? ['agent.cfg'] : ['controller.cfg', 'cluster.cfg', 'cluster.nodes'];
  const { licence } = pathsOf(node);
  const licences = puts.some(({ path }) => path === licence)
    ? [licence, `${IMAGE_PROGRAMS}/dolphindb.lic`]
    : [];
  const covers = [...names.map((name) => fileOf(node, name)), ...licences].flatMap((path) => {
    const source = mounts && hostPathOf(mounts, path);
    return source && source !== path ? `${path} ← ${source}` : [];
  });
  if (covers.length === 0) return [];
  return [
    finding.error('CONTAINER-OTHER-CONFIG', {
      en: `The container of ${node.alias} mounts the listed files from other paths on ${node.address}. Deck cannot check them, and changes made in Deck would have no effect.`,
      zh: `${node.alias} 的容器从 ${node.address} 上的其他路径挂载所列文件。Deck 无法检查这些文件，在 Deck 中所做的修改也不会生效。`,
      ...about(node),
      seen: covers.join('\n'),
      covers,
      accept: 'word',
      remedy: {
        en: `Copy the files to the installation directory, remove those mounts from the Compose files in ${project}, and restart the cluster.`,
        zh: `请将这些文件复制到安装目录，从 ${project} 的 Compose 文件中删除这些挂载，然后重启集群。`,
      },
    }),
  ];
}

/** Returns the missing directories that the container has had, or may have had. A new mount's source is Compose's matter. */
export const lostSources = ({ absent, present }: NextContainer): string[] =>
  absent.filter((path) => present?.mounts.some(({ source }) => source === path) ?? true);

export function sourceFindings(container: NextContainer): Finding[] {
  const { node } = container;
  const covers = lostSources(container);
  if (covers.length === 0) return [];
  return [
    finding.error('CONTAINER-SOURCE', {
      en: `The container of ${node.alias} mounts the listed paths, which do not exist on ${node.address}.`,
      zh: `${node.alias} 的容器挂载了所列路径，但它们在 ${node.address} 上不存在。`,
      ...about(node),
      seen: covers.join('\n'),
      covers,
      accept: 'word',
      remedy: {
        en: `Mount the disk or move the files back. If a path is no longer used, remove its mount from the Compose files in ${container.project}. Confirm only to start with empty directories.`,
        zh: `请挂载磁盘或将文件移回。如果某个路径不再使用，请从 ${container.project} 的 Compose 文件中删除其挂载。只有确实要以空目录启动时才确认。`,
      },
    }),
  ];
}
