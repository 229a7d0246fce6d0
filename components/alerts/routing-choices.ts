import type { RuleTexts } from '@/lib/alerts/checks/present';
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

export const ruleChoices = (rules: RuleTexts): Choice[] => [
  { id: ANNOUNCEMENTS, name: { en: 'Approvals and other events', zh: '审批及其他事件' } },
  ...Object.entries(rules).map(([id, { name }]) => ({ id, name })),
];
