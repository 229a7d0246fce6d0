'use server';

import { unlockDirectChanges } from '@/lib/change-control/direct-changes';
import { SaveRulesInput, UnlockInput } from '@/lib/change-control/policy-schema';
import { saveRules } from '@/lib/change-control/save-rules';
import { defineAction } from '@/lib/identity/auth/action';
import { asChange } from '../../../../change';

export const saveChangeRulesAction = defineAction('administrator', SaveRulesInput, asChange(saveRules), {
  exempt: 'request',
});

export const unlockDirectChangesAction = defineAction(
  'administrator',
  UnlockInput,
  asChange(unlockDirectChanges),
  { exempt: 'request' },
);
