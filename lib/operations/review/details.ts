// The optional lines of a review's summary, such as fault tolerance and versions.
import { dequal } from 'dequal';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import type { SummaryDetail } from '@/lib/runs/outline-view';
import { effectsOf } from '@/lib/runs/registry';
import { headlineOf } from '@/lib/state/service';
import { missedWrites, toleranceWords } from '@/lib/state/service-words';
import type { Outlook } from './outlook';
import { sentences, some } from './words';

function serviceLine({ stops, starts, state, end, now, afterwards }: Outlook): Text | undefined {
  if (stops.size + starts.size === 0 || afterwards.reads === 'unknown') return undefined;
  if (now.writes === 'yes' && afterwards.writes === 'yes') return undefined;
  return sentences(headlineOf(afterwards), afterwards.reads === 'yes' && missedWrites(state, end));
}

const prefixed = (when: Text, text: Text | undefined): Text | undefined =>
  text && {
    en: `${when.en}, ${text.en.charAt(0).toLowerCase()}${text.en.slice(1)}`,
    zh: `${when.zh}，${text.zh}`,
  };

function toleranceLine({
  state,
  end,
  stops,
  starts,
  changesNodes,
  now,
  worst,
  afterwards,
}: Outlook): Text | undefined {
  const isChanged = stops.size + starts.size > 0 || !dequal(state.placements, end.placements);
  if (Math.max(state.hosts.length, end.hosts.length) < 2 || !(isChanged || changesNodes)) return undefined;
  const { tolerance } = worst.service;
  const dips = [now, afterwards].every((other) => !dequal(other.tolerance, tolerance));
  const differs = changesNodes || !dequal(now.tolerance, afterwards.tolerance);
  return sentences(
    dips &&
      prefixed(
        { en: 'While nodes are down', zh: '节点停止期间' },
        toleranceWords({ tolerance: { ...tolerance, data: null } }),
      ),
    differs &&
      afterwards.reads !== 'no' &&
      prefixed({ en: 'Afterwards', zh: '完成后' }, toleranceWords(afterwards)),
  );
}

function userLine({ pending }: Outlook): Text {
  const users = new Map(
    pending.flatMap((step) => (effectsOf(step).user && step.host ? [[step.host, effectsOf(step).user]] : [])),
  );
  const lines = [...groupBy(users, ([, user]) => user)].map(([user, hosts]) => {
    const { en, zh } = some(hosts.map(([host]) => host));
    return { en: `The nodes on ${en} run as ${user}.`, zh: `${zh} 上的节点以用户 ${user} 运行。` };
  });
  return sentences(...lines);
}

function bootLine({ pending, end }: Outlook): Text {
  const atBoot = new Map(
    pending.flatMap((step) =>
      effectsOf(step).services.map((each) => [`${each.alias}@${step.host}`, each.atBoot]),
    ),
  );
  const those = (wanted: boolean): Text =>
    some(end.nodes.flatMap(({ alias, host }) => (atBoot.get(`${alias}@${host}`) === wanted ? alias : [])));
  const on = those(true);
  const off = those(false);
  return sentences(
    on.en !== '' && { en: `systemd starts ${on.en} at boot.`, zh: `${on.zh} 将由 systemd 开机启动。` },
    off.en !== '' && {
      en: `Deck’s services do not start ${off.en} at boot.`,
      zh: `Deck 的服务不会开机启动 ${off.zh}。`,
    },
  );
}

/** A host that the plan sets up gets the `packaged` version, whatever the others run. */
function versionLine({ plan, pending, state, end, course }: Outlook, packaged?: string): Text | undefined {
  const all = plan.complete ? packaged : pending.map(effectsOf).findLast(({ version }) => version)?.version;
  if (all) return { en: `Afterwards, all nodes run ${all}.`, zh: `完成后，所有节点均运行 ${all}。` };
  const kept = groupBy(state.nodes, ({ host }) => host);
  for (const host of course.reinstalled) kept.delete(host);
  const hosts = end.hosts.flatMap(({ address }) => {
    const versions = kept.get(address)?.map(({ version }) => version) ?? [packaged];
    return [...new Set(versions)].flatMap((version) => (version ? { address, version } : []));
  });
  const parts = [...groupBy(hosts, ({ version }) => version)].map(([version, same]) => {
    const { en, zh } = some(same.map(({ address }) => address));
    return { en: `${version} on ${en}`, zh: `${zh} 为 ${version}` };
  });
  if (parts.length < 2) return undefined;
  return {
    en: `Afterwards, the cluster runs mixed versions: ${parts.map(({ en }) => en).join('; ')}. Upgrade it to one version.`,
    zh: `完成后集群版本不一致：${parts.map(({ zh }) => zh).join('；')}。请将其升级到同一版本。`,
  };
}

/** Names where a deployment installs, so that a typo is seen before the run. */
export function directoryLine({ installations }: ResolvedCluster): SummaryDetail {
  const dirs = [...new Set(installations.map(({ dir }) => dir))];
  return {
    key: 'directory',
    label: { en: 'Directory', zh: '安装目录' },
    text: { en: dirs.join(', '), zh: dirs.join('、') },
  };
}

export function detailsOf(outlook: Outlook, packaged?: string): SummaryDetail[] {
  if (outlook.plan.kind === 'destroy') return [];
  const lines: [SummaryDetail['key'], Text, Text | undefined][] = [
    ['afterwards', { en: 'Afterwards', zh: '完成后' }, serviceLine(outlook)],
    ['tolerance', { en: 'Fault tolerance', zh: '容错能力' }, toleranceLine(outlook)],
    ['user', { en: 'Runs as', zh: '运行用户' }, userLine(outlook)],
    ['services', { en: 'After a reboot', zh: '主机重启后' }, bootLine(outlook)],
    ['versions', { en: 'Versions', zh: '版本' }, versionLine(outlook, packaged)],
  ];
  return lines.flatMap(([key, label, text]) => (text?.en ? { key, label, text } : []));
}
