import type { NodeStarts } from '@/lib/cluster/records/probe-notes';
import type { Text } from '@/lib/core/text';
import { isAlive } from '@/lib/state/faults';
import type { ClusterState } from '@/lib/state/types';
import { type Checks, type Observed, type Scene, standard } from './check';
import { type Condition, DOWN, follows, sameNodes } from './links';
import { minuteOf, onceRead } from './results';

/** A restart counts for this long, so that a crash loop is one alert. */
export const RESTARTS_MS = 15 * 60_000;
/** A node that a boot starts is up, and Deck has noticed it, within this time. */
const BOOT_MS = 7 * 60_000;

const afterReboot: Text = {
  en: 'If nobody rebooted the host on purpose, find out why with “last -x” and “journalctl -b -1” on it.',
  zh: '如果并非有意重启主机，请在该主机上用“last -x”和“journalctl -b -1”查明原因。',
};

/** The alert lists one restart per line. A crash loop is worse than one crash. */
const oneRestart: Condition = (cause, effect, all) =>
  sameNodes(cause, effect, all) && !effect.seen.includes('\n');

const atBoot: Condition = (boot, restart, all) =>
  oneRestart(boot, restart, all) && restart.raisedAt - boot.raisedAt < BOOT_MS;

function restartMessage({ alias, restarts, startedAt }: NodeStarts, { hosts, nodes }: ClusterState): Text {
  if (restarts.length > 1)
    return {
      en: `${alias} has restarted at least ${restarts.length} times, and Deck did not cause it.`,
      zh: `${alias} 已至少重启 ${restarts.length} 次，且并非由 Deck 发起。`,
    };
  const host = nodes.find((node) => node.alias === alias && isAlive(node))?.host;
  const bootedAt = hosts.find(({ address }) => address === host)?.rebootedAt;
  return bootedAt !== undefined && Math.abs(startedAt - bootedAt) < BOOT_MS
    ? {
        en: `${alias} has started again after ${host} rebooted.`,
        zh: `主机 ${host} 重启后，${alias} 已重新启动。`,
      }
    : {
        en: `${alias} has restarted, and Deck did not cause it.`,
        zh: `${alias} 发生了重启，且并非由 Deck 发起。`,
      };
}

export const restartChecks = {
  'node-restarted': {
    name: { en: 'Node restarted unexpectedly', zh: '节点意外重启' },
    explanation: {
      en: 'A node has restarted, and Deck did not cause it. The alert clears after 15 minutes without another restart.',
      zh: '节点发生了并非由 Deck 发起的重启。15 分钟内未再重启则自动解除。',
    },
    remedy: {
      en: 'Read the node’s log from just before the restart. On its host, check “dmesg -T” for a lack of memory.',
      zh: '请查看该节点重启前的日志，并在主机上用“dmesg -T”检查是否内存不足。',
    },
    standard: standard('warning', 0, 0),
    nature: 'past',
    concerns: 'record',
    onCharts: 'restart',
    source: 'nodes',
    causes: [
      follows(['incident host-rebooted'], atBoot),
      follows(DOWN, oneRestart),
      follows(['incident node-crashing', 'incident node-unstable'], sameNodes),
    ],
    remedyFor: (_alias, _nodes, incident) => (incident?.cause === 'host-rebooted' ? afterReboot : undefined),
    isOver: onceRead('starts'),
    judge({ facts, state, now }: Scene): Observed[] {
      return (facts.starts ?? []).flatMap((starts): Observed[] => {
        const { alias, restarts } = starts;
        const isRecent = restarts.some((at) => Math.abs(now - at) < RESTARTS_MS);
        if (!isRecent) return [];
        const message = restartMessage(starts, state);
        // A crash loop is sent once more.
        const names = restarts.length > 1 ? [alias, 'repeatedly'] : [alias];
        return [
          {
            subject: alias,
            state: 'bad',
            message,
            names,
            seen: restarts.map((at) => minuteOf(at)).join('\n'),
          },
        ];
      });
    },
  },
} satisfies Checks;
