// Files that a running node does not notice, but that decide its next start.
import 'server-only';
import { KEY_FILES } from '@/lib/cluster/backup-files/manifest';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { holdsMetadata, isLaunched } from '@/lib/core/topology/roles';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import type { HostWatch } from './host-round';

export const STRAY_HOLD = 'START-HOLD-FILE';

const strayHold = (node: NodeArgs): Finding =>
  finding.error('START-HOLD-FILE', {
    en: `A hold file on ${node.address} keeps systemd from starting DolphinDB after a crash or a reboot. No maintenance or unfinished operation needs it.`,
    zh: `${node.address} 上的 hold 文件会阻止 systemd 在节点崩溃或主机重启后启动 DolphinDB，而当前没有维护或未完成的操作需要它。`,
    ...about(node),
    seen: holdPath(node.dir),
    remedy: {
      en: 'Start the cluster in Deck, which deletes the file. Running nodes keep running.',
      zh: '请在 Deck 中启动集群，Deck 会删除该文件，运行中的节点不受影响。',
      targets: ['operation start'],
    },
  });

const makesKeys: Text = {
  en: 'At its next start it would make new keys, which may not match those of other nodes and of scheduled jobs.',
  zh: '节点下次启动时会生成新密钥，可能与其他节点及定时作业所用的密钥不一致。',
};
const fetchesKeys: Text = {
  en: 'At its next start it must fetch them from another controller, which must be running and still have them.',
  zh: '节点下次启动时须从其他控制节点获取密钥，届时须有仍持有密钥的控制节点在运行。',
};

/** `ha`: the node is in a Raft group. */
export const lostKeys = (node: NodeArgs, paths: string[], ha: boolean): Finding =>
  finding.warning('START-KEYS-GONE', {
    en: `RSA key files of ${node.alias} are gone from ${node.address}. ${(ha ? fetchesKeys : makesKeys).en}`,
    zh: `${node.alias} 在 ${node.address} 上的 RSA 密钥文件已丢失。${(ha ? fetchesKeys : makesKeys).zh}`,
    ...about(node),
    seen: paths.join('\n'),
    remedy: {
      en: `Copy the listed files from the keys directory of another controller, or from files/${node.alias}.keys in a metadata backup.`,
      zh: `请从其他控制节点的 keys 目录，或元数据备份的 files/${node.alias}.keys 中复制所列文件。`,
    },
  });

const lostLibrary = (node: NodeArgs, paths: string[]): Finding =>
  finding.error('START-LIBRARY-GONE', {
    en: `DolphinDB cannot start on ${node.address}, because its library is gone.`,
    zh: `${node.address} 上的 DolphinDB 库文件已丢失，节点将无法启动。`,
    ...about(node),
    seen: paths.join('\n'),
    remedy: {
      en: 'Copy the listed file from another host, or from the package of the version that the cluster runs.',
      zh: '请从其他主机或集群当前版本的安装包中复制所列文件。',
    },
  });

/** Returns a finding for each node whose hold file nothing in Deck explains. */
export async function strayHolds({ id, installations }: ResolvedCluster): Promise<Finding[]> {
  const { hosts } = sightingsOf(id);
  const held = installations
    .flatMap(nodesIn)
    .filter(({ hostId, alias }) => hosts.get(hostId)?.held?.includes(alias));
  if (held.length === 0) return [];
  const state = await recordedState(id);
  if (state.unfinished.some(({ kind }) => kind !== 'run' && kind !== 'open-upgrade')) return [];
  return held
    .filter(({ hostId }) => !state.hosts.some((host) => host.id === hostId && host.maintenance))
    .map(strayHold);
}

/** Installations differ, so Deck misses only files that it has seen. */
export async function startFileWatches({ id, spec, installations }: ResolvedCluster): Promise<HostWatch[]> {
  const known = new Set(await probeNote(id, 'files'));
  // Without `beside`, more is gone than these files, and other checks say so.
  const watch = (node: NodeArgs, beside: string, paths: string[], lost: typeof lostKeys): HostWatch => {
    const keyOf = (path: string): string => `${node.hostId} ${path}`;
    const having = (state: string, output: string): string[] => paths.filter((_, at) => output[at] === state);
    return {
      hostId: node.hostId,
      command: `${shell`[ -e ${beside} ] && for f in ${paths}`}; do if [ -e "$f" ]; then printf +; elif ${absentTest('"$f"')}; then printf 0; else printf '?'; fi; done`,
      async read(output) {
        const before = known.size;
        for (const path of having('+', output)) known.add(keyOf(path));
        if (known.size > before) await saveProbeNote(id, 'files', [...known]);
      },
      findings(output) {
        const gone = having('0', output).filter((path) => known.has(keyOf(path)));
        return gone.length > 0 ? [lost(node, gone, spec.ha)] : [];
      },
    };
  };
  const nodes = installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  return nodes.filter(isLaunched).flatMap((node) => {
    const { data, programs, binary } = pathsOf(node);
    const home = `${data}/${node.alias}`;
    const keys = KEY_FILES.map((name) => `${home}/keys/${name}`);
    return [
      ...(holdsMetadata(node) ? [watch(node, home, keys, lostKeys)] : []),
      ...(node.project ? [] : [watch(node, binary, [`${programs}/libDolphinDB.so`], lostLibrary)]),
    ];
  });
}
