// Says what changes, and what would be lost, when a container is replaced.
import 'server-only';
import { dequal } from 'dequal';
import { existsIn, heldBytes, savedDirOf } from '@/lib/cluster/installations/containers/held-files';
import { isLasting } from '@/lib/cluster/installations/containers/mounts';
import { composeError } from '@/lib/cluster/installations/containers/project';
import { trySettings } from '@/lib/cluster/installations/containers/try-settings';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { findingOf } from '@/lib/core/errors/errors';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';
import { unmetNeeds } from '@/lib/runs/needs';
import type { Sources } from '../sources';
import type { NextContainer } from './next-container';
import { heldIn, recordedImage } from './state';

const SHOWN = 30;
/** The server loads these, so nodes behave differently without them. */
const LOADED = new RegExp(
  `^${IMAGE_PROGRAMS}/((modules|plugins|marketHoliday)(/|$)|[^/]*\\.(dos|cfg|lic|so)$)`,
);

/** What a node last ran counts before what Deck installed, because its metadata may no longer suit that. */
export async function imageFindings(sources: Sources, container: NextContainer): Promise<Finding[]> {
  const { node, present, kept, next, running, isUpgraded, project } = container;
  const will = kept ?? next;
  if (isUpgraded || !will) return [];
  const known = sources.recordOf(node)?.image ?? (await recordedImage(sources, node));
  const was = running.length > 0 ? present : known;
  if (!was || (will.imageId ? will.imageId === was.imageId : will.image === was.image)) return [];
  const old = was.imageId?.slice(0, 12);
  return [
    finding.error('CONTAINER-IMAGE', {
      en: `${node.alias} would start from another image than it last ran. That would change its version without a backup, and older versions cannot read newer metadata.`,
      zh: `${node.alias} 将使用与上次不同的镜像启动。这会在没有备份的情况下变更版本，而旧版本无法读取新版本的元数据。`,
      ...about(node),
      seen: `${was.image} (${old}) → ${will.image} (${will.imageId?.slice(0, 12) ?? '–'})`,
      covers: [will.image],
      accept: 'word',
      remedy:
        will.image === was.image
          ? {
              en: `The tag now names another image. On the host, run “docker tag ${old} ${was.image}”.`,
              zh: `该标签现在指向另一个镜像。请在该主机上执行“docker tag ${old} ${was.image}”。`,
            }
          : {
              en: `Set IMAGE=${was.image} in ${project}/.env, and remove any other image from the override file. To change the version, use an upgrade.`,
              zh: `请在 ${project}/.env 中设置 IMAGE=${was.image}，并删除 override 文件中指定的其他镜像。如需变更版本，请使用升级。`,
            },
    }),
  ];
}

/** An agent's container stops by signalling every process that it sees. Pure. */
export function processFindings({ node, next, project }: NextContainer): Finding[] {
  if (node.role !== 'agent' || !next?.sharesProcesses) return [];
  return [
    finding.error('CONTAINER-PID', {
      en: `With the setting “pid”, stopping the container of ${node.alias} would also stop other processes on ${node.address}.`,
      zh: `使用“pid”设置时，停止 ${node.alias} 的容器会连带终止 ${node.address} 上的其他进程。`,
      ...about(node),
      remedy: {
        en: `Remove “pid” from the Compose files in ${project}. If the container already runs with it, stop it only through Deck.`,
        zh: `请从 ${project} 的 Compose 文件中删除“pid”。如果容器已在该设置下运行，请只通过 Deck 停止它。`,
      },
    }),
  ];
}

/** Other settings, such as limits, are applied without a question. Pure. */
export function settingsFindings({ node, present, next, project }: NextContainer): Finding[] {
  if (!next) return [];
  const dropped = present?.mounts.filter(
    (mount) => isLasting(mount) && !next.mounts.some(({ target }) => target === mount.target),
  );
  const zone = next.environment.TZ;
  const covers = [
    !next.hostNetwork && 'network_mode',
    present && !dequal(present.entrypoint, next.entrypoint) && next.entrypoint.length > 0 && 'entrypoint',
    present && next.user && present.user !== next.user && 'user',
    present && zone && present.environment.TZ !== zone && `TZ: ${present.environment.TZ ?? '–'} → ${zone}`,
    ...(dropped ?? []).map(({ target }) => `volumes: ${target} → –`),
  ].flatMap((each) => each || []);
  if (covers.length === 0) return [];
  return [
    finding.warning('CONTAINER-SETTINGS', {
      en: `The Compose files in ${project} on ${node.address} change the listed settings of ${node.alias}. Its nodes may not start, or may behave differently.`,
      zh: `${node.address} 上 ${project} 中的 Compose 文件更改了 ${node.alias} 的所列设置，其节点可能无法启动或行为不同。`,
      ...about(node),
      seen: covers.join('\n'),
      covers,
      accept: next.hostNetwork ? 'read' : 'word',
      remedy: {
        en: 'Undo these edits, or confirm that they are intended.',
        zh: '请撤销这些修改，或确认确需如此。',
      },
    }),
  ];
}

export async function tryOut(sources: Sources, container: NextContainer): Promise<Finding[]> {
  const { node, present, next, absent, project, service } = container;
  if (!present?.isOutdated || !next?.imageId) return [];
  // Compose may create a missing source, which a review must not do.
  if (absent.some((path) => !sources.ctx.runId || present.mounts.some(({ source }) => source === path)))
    return [];
  const remote = await hostOf(sources.ctx, node.hostId);
  // A throwaway container has a name of its own, and is always one.
  const { name = present.name, replicas = 1 } = next;
  const taken = shell`docker container inspect -f 'container_name: {{.Name}} is in use' -- ${name} 2>/dev/null; true`;
  const said =
    (replicas !== 1 && `${service}: replicas must be 1`) ||
    (name !== present.name && (await runCheck(remote, taken, 'check the name')).trim()) ||
    (await trySettings(remote, project, service, node.dir));
  return said
    ? [asked(findingOf(composeError(node.address, project, said)), { ...about(node), accept: 'word' })]
    : [];
}

/** Lists the files that go with the present container, and checks that the host has room for their copy. */
export async function fileFindings(sources: Sources, container: NextContainer): Promise<Finding[]> {
  const { node, present, isEmptied } = container;
  const held = isEmptied ? [] : await heldIn(sources, container);
  if (!present || held.length === 0) return [];
  const remote = await hostOf(sources.ctx, node.hostId);
  // If Docker cannot copy from the container, that must show before the stop.
  await existsIn(remote, present, held[0] ?? '');
  const bytes = await heldBytes(remote, present);
  const saved = savedDirOf(node.dir, present);
  return [
    finding.warning('CONTAINER-FILES', {
      en: `The container of ${node.alias} on ${node.address} will be replaced, and the new one will not have the listed files (${formatBytes(bytes)}). Deck first copies them to ${saved}.`,
      zh: `${node.address} 上 ${node.alias} 的容器将被替换，新容器中不会有所列文件（${formatBytes(bytes)}）。Deck 会先将它们复制到 ${saved}。`,
      ...about(node),
      seen: [...held.slice(0, SHOWN), ...(held.length > SHOWN ? [`+${held.length - SHOWN}`] : [])].join('\n'),
      ...(held.some((path) => LOADED.test(path)) && { accept: 'read' }),
      remedy: {
        en: `If nodes need these files, copy them to the host with “docker cp” and mount them in ${container.project}/compose.override.yaml first.`,
        zh: `如果节点需要这些文件，请先用“docker cp”复制到主机，并在 ${container.project}/compose.override.yaml 中挂载。`,
      },
    }),
    ...(await unmetNeeds(remote.conn, [{ space: [{ dir: saved, bytes }] }], remote.signal)),
  ];
}
