'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { acknowledgeAlert } from '@/lib/alerts/acknowledge';
import { ChannelInput } from '@/lib/alerts/channel-schemas';
import { createChannel, deleteChannel, updateChannel } from '@/lib/alerts/channels';
import { deletePattern, PatternInput, savePattern } from '@/lib/alerts/log-patterns';
import { RuleInput, resetRule, saveRule } from '@/lib/alerts/rules';
import { testChannel } from '@/lib/alerts/test-channel';
import { defineAction } from '@/lib/auth/action';
import { clusterOfAlert } from '@/lib/auth/scope';
import { asChange } from '../change';

const rules = '/alerts/rules';
const channels = '/alerts/channels';
const Id = z.object({ id: z.string() });

export const acknowledgeAlertAction = defineAction(
  'operator',
  Id,
  ({ id }, { actor }) => acknowledgeAlert(id, actor),
  { on: ({ id }) => clusterOfAlert(id) },
);

export const saveRuleAction = defineAction('administrator', RuleInput, asChange(saveRule, rules));

export const resetRuleAction = defineAction(
  'administrator',
  RuleInput.pick({ kind: true }),
  async ({ kind }, { actor }) => {
    await resetRule(kind, actor);
    revalidatePath(rules);
  },
);

export const savePatternAction = defineAction('administrator', PatternInput, asChange(savePattern, rules), {
  on: 'deck',
});

export const deletePatternAction = defineAction('administrator', Id, async ({ id }, { actor }) => {
  await deletePattern(id, actor);
  revalidatePath(rules);
});

export const createChannelAction = defineAction(
  'administrator',
  ChannelInput,
  asChange(createChannel, channels),
);

export const updateChannelAction = defineAction(
  'administrator',
  Id.extend({ channel: ChannelInput }),
  async ({ id, channel }, { actor }) => {
    await updateChannel(id, channel, actor);
    revalidatePath(channels);
  },
);

export const deleteChannelAction = defineAction('administrator', Id, async ({ id }, { actor }) => {
  await deleteChannel(id, actor);
  revalidatePath(channels);
});

export const testChannelAction = defineAction('administrator', Id, ({ id }, { actor }) =>
  testChannel(id, actor),
);
