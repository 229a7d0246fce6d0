'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { ChannelInput } from '@/lib/alerts/channels/channel-schemas';
import { createChannel, deleteChannel, updateChannel } from '@/lib/alerts/channels/channels';
import { testChannel } from '@/lib/alerts/channels/test-channel';
import { acknowledgeIncident } from '@/lib/alerts/incidents/acknowledge';
import { deletePattern, PatternInput, savePattern } from '@/lib/alerts/observe/logs/log-patterns';
import { RuleInput, resetRule, saveRule } from '@/lib/alerts/rules/rules';
import { saveThreshold, ThresholdInput } from '@/lib/alerts/rules/thresholds';
import { defineAction } from '@/lib/identity/auth/action';
import { clusterOfIncident } from '@/lib/identity/auth/scope';
import { asChange } from '../change';

const rules = '/alerts/rules';
const channels = '/alerts/channels';
const Id = z.object({ id: z.string() });

export const acknowledgeIncidentAction = defineAction(
  'operator',
  Id,
  ({ id }, { actor }) => acknowledgeIncident(id, actor),
  { on: ({ id }) => clusterOfIncident(id), exempt: 'deck-only' },
);

export const saveRuleAction = defineAction('administrator', RuleInput, asChange(saveRule, rules), {
  exempt: 'deck-only',
});

export const resetRuleAction = defineAction(
  'administrator',
  RuleInput.pick({ kind: true }),
  async ({ kind }, { actor }) => {
    await resetRule(kind, actor);
    revalidatePath(rules);
  },
  { exempt: 'deck-only' },
);

export const saveThresholdAction = defineAction(
  'administrator',
  ThresholdInput,
  asChange(saveThreshold, rules),
  { on: 'deck', exempt: 'deck-only' },
);

export const savePatternAction = defineAction('administrator', PatternInput, asChange(savePattern, rules), {
  on: 'deck',
  exempt: 'deck-only',
});

export const deletePatternAction = defineAction(
  'administrator',
  Id,
  async ({ id }, { actor }) => {
    await deletePattern(id, actor);
    revalidatePath(rules);
  },
  { exempt: 'deck-only' },
);

export const createChannelAction = defineAction(
  'administrator',
  ChannelInput,
  asChange(createChannel, channels),
  { exempt: 'deck-only' },
);

export const updateChannelAction = defineAction(
  'administrator',
  Id.extend({ channel: ChannelInput }),
  async ({ id, channel }, { actor }) => {
    await updateChannel(id, channel, actor);
    revalidatePath(channels);
  },
  { exempt: 'deck-only' },
);

export const deleteChannelAction = defineAction(
  'administrator',
  Id,
  async ({ id }, { actor }) => {
    await deleteChannel(id, actor);
    revalidatePath(channels);
  },
  { exempt: 'deck-only' },
);

export const testChannelAction = defineAction(
  'administrator',
  Id,
  ({ id }, { actor }) => testChannel(id, actor),
  { exempt: 'reads' },
);
