import 'server-only';
import type { Actor } from '@/lib/platform/audit/write';
import type { SaveRulesInput } from './policy-schema';
import { changeSetting } from './setting-requests';

/** Replaces a cluster's change control settings. The caller checks the administrator role. Throws CHANGE-REQUESTED. */
export const saveRules = (input: SaveRulesInput, actor: Actor): Promise<void> =>
  changeSetting({ kind: 'change-rules', input }, actor);
