// What Deck's own records say against an open request. The scheduler asks at every tick, so nothing that takes access
// away needs to know of requests.
import 'server-only';
import type { RoleName } from '@/lib/core/access/roles';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { isTokenWaiting } from '@/lib/identity/tokens/authenticate';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { frozen, rightsLost } from './errors';
import { expiryBefore, withRole } from './rights';
import { freezeOf, rulesOf } from './rules';
import { sameChange } from './setting-requests';
import { isSetting } from './settings';
import { partiesOf, payloadOf, reviewedOf, roleToRun } from './store';
import { overrideAt } from './timing';

async function lossOf(row: ChangeRequest, party: Actor, role: RoleName): Promise<AppError | undefined> {
  // A token that may work again only puts the request on hold.
  const isAble =
    (await withRole(party, row.clusterId, role)) || (party.token && (await isTokenWaiting(party.token.id)));
  return isAble ? expiryBefore(db(), party, row.startAt) : rightsLost(party.userName);
}

/** A freeze that is in force when the run is due is left to the guard. */
async function freezeAhead(row: ChangeRequest, at: Date): Promise<AppError | undefined> {
  if (at <= new Date() || !reviewedOf(row).disruptive) return undefined;
  const rules = await rulesOf(row.clusterId);
  const freeze = freezeOf(rules, at.getTime());
  // The run that it resumes may have an override of the present freeze.
  const mayBeOverridden = row.operation === 'resume' && freeze?.to === freezeOf(rules)?.to;
  return freeze && !mayBeOverridden ? frozen(freeze, rules.timeZone) : undefined;
}

/** Returns why an open request can no longer take effect, if that is known without asking the cluster. */
export async function lapseOf(row: ChangeRequest): Promise<AppError | undefined> {
  const { requester, approver, override } = partiesOf(row);
  const intent: { kind: string } | undefined = reviewedOf(row).isSetting ? payloadOf(row).intent : undefined;
  if (intent && isSetting(intent))
    return sameChange(db(), row, intent).then(
      ({ role }) => lossOf(row, requester, role),
      (error: unknown) => {
        if (!isAppError(error)) throw error;
        // Other objections, such as a name that is taken, may pass.
        return error.code === 'CHANGE-PLAN-CHANGED' ? error : undefined;
      },
    );
  for (const party of [requester, approver]) {
    const loss = party && (await lossOf(row, party, roleToRun(row)));
    if (loss) return loss;
  }
  // An approver can still choose a time after a freeze.
  if (row.state === 'pending') return undefined;
  const at = new Date(Math.max(Date.now(), row.startAt?.getTime() ?? 0));
  const overrider = overrideAt(override, at)?.by;
  return overrider ? lossOf(row, overrider, 'administrator') : freezeAhead(row, at);
}
