// The parts of runs that a host missed while it was unreachable.
import { SKIPPED_WORK } from '../causes';
import { missedWork } from '../faults';
import type { ClusterState, SkippedWork } from '../types';
import { type Candidates, operation } from './steps';

export function* missed(
  state: ClusterState,
  kinds: SkippedWork['operation'][],
  hosts = state.hosts,
): Candidates {
  for (const kind of kinds)
    for (const host of hosts) {
      const { address } = host;
      const work = missedWork(state, host).find((each) => each.operation === kind);
      if (!work) continue;
      const { en, zh } = SKIPPED_WORK[kind];
      yield {
        // The other hosts are stopped, and only a stop of the whole cluster may take its last controllers.
        ...operation(kind, kind === 'stop' ? {} : work.input),
        label: { en: `Complete the ${en} on ${address}`, zh: `在 ${address} 上补做${zh}` },
        why: {
          en: `${address} was unreachable during the last ${en}, so Deck left it out. It is back now.`,
          zh: `上次${zh}时 ${address} 无法连接，Deck 跳过了它。该主机现已恢复。`,
        },
      };
    }
}

/** Otherwise the returning nodes would pass for a reason to start a cluster that was stopped on purpose. */
export const finishSkippedStop = (state: ClusterState): Candidates => missed(state, ['stop']);

export const catchUp = (state: ClusterState): Candidates => missed(state, ['licence', 'backup']);
