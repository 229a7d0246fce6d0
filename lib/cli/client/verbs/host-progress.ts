import { lanesOf } from '@/lib/cluster/rollout/lanes';
import type { Text } from '@/lib/core/text';
import type { StageView, StepStatus } from '@/lib/runs/view';
import type { StepPrinter } from '../follow';

const STATES: Partial<Record<StepStatus, Text>> = {
  running: { en: '…', zh: '…' },
  succeeded: { en: ': done', zh: '：已完成' },
  failed: { en: ': failed', zh: '：失败' },
  interrupted: { en: ': interrupted', zh: '：被中断' },
};

/** Prints a line when a host begins or ends a phase. Steps without a host go under the cluster's name. */
export const hostProgress: StepPrinter = ({ out }) => {
  const printed = new Set<string>();
  return ({ stages, kind, clusterName }) => {
    const order = new Map(stages.flatMap(({ steps }) => steps).map(({ key }, at) => [key, at]));
    // The API publishes every field that lanes read.
    const rows = lanesOf(stages as StageView[], kind).flatMap(({ name, isHost, phases }) =>
      phases.map(({ key, title, status, steps }, at) => ({
        id: `${name} ${key} ${status}`,
        label: isHost ? out.host(name) : clusterName,
        text: `${isHost ? `[${at + 1}/${phases.length}] ` : ''}${out.t(title)}`,
        state: STATES[status],
        position: order.get(steps[0]?.key ?? '') ?? 0,
      })),
    );
    const width = Math.max(...rows.map(({ label }) => label.length));
    for (const { id, label, text, state } of rows.sort((a, b) => a.position - b.position)) {
      if (!state || printed.has(id)) continue;
      printed.add(id);
      out.progress(`${label.padEnd(width)}  ${text}${out.t(state)}`);
    }
  };
};
