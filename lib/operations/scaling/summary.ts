import type { Text } from '@/lib/core/text';
import type { PlanSummary } from '@/lib/runs/outline-view';
import type { SetupFacts } from './gather-facts';
import { sitesSummary } from './site-words';

const rehearsed: Text = {
  en: 'Deck returns to the single controller at the end of this run.',
  zh: '本次任务结束前，Deck 会恢复为单控制节点。',
};
const switched: Text = {
  en: 'You can go back to one controller until the nodes or the configuration change. That loses data written since the switch.',
  zh: '节点或配置变更之前，可以恢复为单控制节点，但切换后写入的数据会丢失。',
};

/** The title of a node change already names the nodes. A switch to high availability has its own way back. */
export function setupSummary(
  title: Text,
  { nodeChange, inPlace, ssh = [] }: SetupFacts,
  rehearse = false,
): Partial<PlanSummary> {
  if (inPlace) return { changes: sitesSummary(inPlace.from, nodeChange, ssh) };
  return {
    changes: title.en.endsWith('…') ? title : { en: `${title.en}.`, zh: `${title.zh}。` },
    ...(nodeChange.ha && { back: rehearse ? rehearsed : switched }),
  };
}
