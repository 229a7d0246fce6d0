import { readMarker } from '@/lib/cluster/installations/marker';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import type { FoundCluster } from './clusters';
import { ownDirectory, serverDirectory } from './paths';
import { markerOf } from './to-installations';

/** A cluster that this Deck manages, which may match a discovered one. */
export interface Known {
  id: string;
  name: string;
  deployedAt: Date | null;
  /** Set for a standalone server. */
  serverPort?: number;
  installations: { hostId: string; dir: string }[];
}

/** The owner of a discovered cluster. */
export interface Owner {
  /** This Deck already manages it. */
  here?: { id: string; name: string };
  /** The id that a Deck gave it earlier, which it keeps. */
  id?: string;
  /** Its name in that Deck. */
  name?: string;
  findings: Finding[];
}

/** A cluster that this Deck removed some time ago may since have been taken over by another Deck. */
export function replaces(names: string[]): Finding {
  const name = [...new Set(names)].join(', ');
  return finding.warning('TAKE-DECK', {
    en: `A Deck server previously managed this cluster under the name ${name}. I confirm that no other Deck server still manages the cluster, and I want this Deck server to take it over.`,
    zh: `该集群曾由某个 Deck 管理，当时的名称为 ${name}。我确认已没有其他 Deck 在管理此集群，现由本 Deck 接管。`,
    accept: 'answer',
  });
}

const followInstead = (name: string): Remedy => ({
  en: `This Deck has ${name} elsewhere. Confirm only if this is a copy. If ${name} has moved, remove any second entry of its host, edit the first one’s SSH address, and choose “Scan again…” on the cluster’s Overview. That keeps its history.`,
  zh: `本 Deck 中的 ${name} 位于别处，仅当这是其副本时才可确认。若 ${name} 的位置已变更，请移除重复的主机条目，修改原主机的 SSH 地址，再在集群的概览页选择“重新扫描…”，历史记录会保留。`,
  targets: ['operation rescan'],
  otherCluster: true,
});

const lost = finding.info('TAKE-LOST', {
  en: 'Deck will list the backups that it finds on the hosts. The cluster’s earlier run history, configuration history, metrics and stored passwords cannot be recovered.',
  zh: 'Deck 会列出在主机上找到的备份。该集群此前的任务历史、配置历史、监控数据和保存的密码无法恢复。',
});

/** A damaged record may have been another Deck's, and take-over overwrites it. */
function damagedMarkers({ installations }: FoundCluster): Finding[] {
  const damaged = installations.filter(({ host, at }) => {
    const text = host.files[markerOf(at)];
    return text !== undefined && !readMarker(text);
  });
  if (damaged.length === 0) return [];
  return [
    finding.warning('TAKE-RECORD', {
      en: 'The file .deck.json, which records the Deck server that manages this cluster, is damaged. Deck cannot tell whether another Deck server still manages the cluster. Taking over the cluster replaces the file.',
      zh: '文件 .deck.json（记录集群由哪个 Deck 管理）已损坏，无法确定是否仍有其他 Deck 在管理该集群。接管将覆盖该文件。',
      seen: damaged.map(({ host, at }) => `${host.name}: ${markerOf(at)}`).join('\n'),
      accept: 'read',
    }),
  ];
}

/** An upgrade left open by a Deck that no longer exists would block the services permanently. */
function heldServices({ installations }: FoundCluster): Finding[] {
  return installations.flatMap(({ host, at }): Finding[] => {
    const path = holdPath(ownDirectory(at));
    if (host.files[path] === undefined) return [];
    const message = {
      en: `Another Deck installation started an upgrade or restore on ${host.name} and did not finish it. That unfinished operation still prevents the host’s systemd services from starting nodes.`,
      zh: `另一个 Deck 在 ${host.name} 上发起的升级或恢复没有完成，该主机的 systemd 服务仍被禁止启动节点。`,
    };
    const remedy = {
      en: `Check that all hosts have the same version of the DolphinDB binaries. If it was a restore or a rollback, first complete it on every host, as “Restore without Deck” in the manual describes. Then run this command to let systemd start the nodes again: ${shell`rm ${path}`}`,
      zh: `请先确认各主机的 DolphinDB 程序版本一致。若未完成的是恢复或回退，请先按手册中“不通过 Deck 恢复”在每台主机上完成。然后删除阻止 systemd 启动节点的文件：${shell`rm ${path}`}`,
    };
    return [finding.error('TAKE-HELD', { ...message, host: host.address, remedy })];
  });
}

/** The cluster was started from a directory that Deck had already given to a standalone server. */
function heldByServer({ name, serverPort, installations }: Known): Finding {
  const dir = installations[0]?.dir ?? '';
  const separate = serverDirectory(`${dir}/server`, serverPort ?? 0);
  const command = shell`cd ${dir} && mkdir ${separate} && mv .deck.json .deck ${separate}`;
  return finding.error('TAKE-DIRECTORY', {
    en: `This cluster runs from ${dir}, where Deck keeps its files for the standalone server ${name}.`,
    zh: `该集群从 ${dir} 运行，而 Deck 已在该目录保存单节点 ${name} 的记录。`,
    remedy: {
      en: `Run the cluster from its own copy of the binaries. Alternatively, run “${command}”, choose “Scan again…” on the Overview of ${name}, and then take over the cluster.`,
      zh: `请让该集群使用单独的一份程序文件。也可以执行“${command}”，在 ${name} 的概览页选择“重新扫描…”，再接管该集群。`,
      targets: ['operation rescan'],
      otherCluster: true,
    },
  });
}

/** Determines which Deck owns a cluster, from the records on its hosts and this Deck's inventory. Pure. */
export function ownerOf(
  cluster: FoundCluster,
  clusters: readonly Known[],
  justRemoved: readonly string[] = [],
): Owner {
  const markers = cluster.installations.flatMap(
    ({ host, at }) => readMarker(host.files[markerOf(at)] ?? '')?.cluster ?? [],
  );
  const ids = [...new Set(markers.map(({ id }) => id))];
  const here = clusters.find(({ id, deployedAt, installations }) =>
    cluster.installations.some(
      ({ host, at }) =>
        (deployedAt || ids.includes(id)) &&
        installations.some(({ hostId, dir }) => hostId === host.id && dir === ownDirectory(at)),
    ),
  );
  if (here?.serverPort && !isStandalone(cluster.spec)) return { findings: [heldByServer(here)] };
  if (here) return { here: { id: here.id, name: here.name }, findings: [] };
  const [id] = ids;
  const foreign = markers.filter((marker) => !justRemoved.includes(marker.id));
  const original = clusters.find((each) => ids.includes(each.id));
  // Installations that were copied with their records must not share one id.
  const isFree = ids.length === 1 && !clusters.some((each) => each.id === id);
  return {
    ...(isFree && id && { id }),
    ...(markers[0] && { name: markers[0].name }),
    findings: [
      ...(foreign.length > 0
        ? [
            {
              ...replaces(foreign.map(({ name }) => name)),
              ...(original && { remedy: followInstead(original.name) }),
            },
          ]
        : []),
      ...(markers.length > 0 ? [lost] : []),
      ...damagedMarkers(cluster),
      ...heldServices(cluster),
    ],
  };
}
