// The remedy for a problem of the cluster's state is the cluster's next step. Pure.
import type { Target } from '@/lib/core/remedies/target';
import { joinTexts, type Text } from '@/lib/core/text';
import type { Incident, NextStep, Step } from '@/lib/state/answers';
import { LEADERLESS, QUERIES } from './causes';

/** No fixed sentence is right for these in every state. */
const OF_STATE = [
  ...LEADERLESS,
  'quorum-at-risk',
  'node-down',
  'node-stopped',
  'host-unreachable',
  'hosts-changed',
  'upgrade-unfinished',
];
/** These have a remedy of their own, unless an incident explains them. */
const IF_EXPLAINED = [
  ...QUERIES,
  'ssh-failed',
  'status-stale',
  'service-unknown',
  'run-failed',
  'backup-blocked',
  'not-checked',
];

const afterReboot: Text = {
  en: 'If nobody rebooted the host on purpose, find out why with “last -x” and “journalctl -b -1” on it.',
  zh: '如果并非有意重启主机，请在该主机上用“last -x”和“journalctl -b -1”查明原因。',
};

function stepText(opening: Text, { label, why, obstacles = [] }: Step): Text {
  const named = { en: `${opening.en}: ${label.en}.`, zh: `${opening.zh}：${label.zh}。` };
  return [named, why, ...obstacles.map(({ message }) => message)].reduce(joinTexts);
}

const STATE_ROUTE: Target = 'GET /clusters/{clusterId}/state';

export function adviceText(step: NextStep): Text {
  const first = stepText({ en: 'Next step for this cluster', zh: '该集群的下一步' }, step);
  const other = step.otherwise && stepText({ en: 'Otherwise', zh: '否则' }, step.otherwise);
  return { ...(other ? joinTexts(first, other) : first), targets: [STATE_ROUTE] };
}

/** Returns what replaces the usual remedy of a problem, given the incident that explains it. */
export function advisedRemedy(
  topic: string,
  incident: Incident | undefined,
  step: NextStep | null,
): Text | undefined {
  if (topic === 'node-restarted' && incident?.cause === 'host-rebooted') return afterReboot;
  const isExplained = incident && incident.cause !== 'queries-failing' && IF_EXPLAINED.includes(topic);
  return step && (OF_STATE.includes(topic) || isExplained) ? adviceText(step) : undefined;
}
