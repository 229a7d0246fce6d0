import { kinds } from '@/lib/alerts/kinds';
import { alertKinds } from '@/lib/alerts/types';
import type { Text } from '@/lib/core/text';
import { ANNOUNCEMENTS, DECK_ITSELF } from '@/lib/platform/announcements/routing';

export type Clusters = { id: string; name: string }[];

export interface Choice {
  id: string;
  name: Text;
}

export const clusterChoices = (clusters: Clusters): Choice[] => [
  ...clusters.map(({ id, name }) => ({ id, name: { en: name, zh: name } })),
  { id: DECK_ITSELF, name: { en: 'Deck itself', zh: 'Deck 自身' } },
];

export const ruleChoices: Choice[] = [
  { id: ANNOUNCEMENTS, name: { en: 'Approvals and other events', zh: '审批及其他事件' } },
  ...alertKinds.map((id) => ({ id, name: kinds[id].name })),
];
