// What Health would report after a plan, as notes that ask for no confirmation.
import type { LintContext } from '@/lib/cluster/records/lint-draft';
import { existingAt, findingsOf, withoutStartClaims } from '@/lib/cluster/revisions/findings';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { type Finding, unasked } from '@/lib/core/findings/finding';
import { LICENCE_CODES } from '@/lib/core/lint/licence-codes';
import { effectsOf } from '@/lib/runs/registry';
import type { Outlook } from './outlook';
import type { PlannedConfig } from './planned-config';

interface Configurations {
  /** The last revision. `before` also has the edits made outside Deck since. */
  applied: PlannedConfig['documents'];
  before: PlannedConfig;
  after: PlannedConfig;
}

/** The review checks the licence and the limit of open files on the hosts, where the plan may change them. */
const CHECKED_ON_HOSTS = [...LICENCE_CODES, 'V-RES-12'];

/** Returns whether a problem that the cluster has already bears on this plan. */
function concerns({ plan, stops, starts, changesNodes }: Outlook, { rule, severity }: Finding): boolean {
  if (CHECKED_ON_HOSTS.includes(rule)) return false;
  if (plan.complete) return true;
  if (changesNodes && rule.startsWith('V-REP-')) return true;
  // An overcommitted host keeps no node from starting, and a restart makes it no worse.
  if (rule === 'V-RES-02') return false;
  const loadsConfig = changesNodes || stops.size + starts.size > 0;
  return loadsConfig && (severity === 'error' || rule.startsWith('V-SEC-'));
}

/** Returns the problems that the plan introduces or puts into force, except for those among `known`. Pure. */
export function resultingConfigFindings(
  outlook: Outlook,
  { applied, before, after }: Configurations,
  context: Partial<LintContext>,
  known: Finding[],
): Finding[] {
  const { plan, pending, stops, starts } = outlook;
  const isSame = before.documents === after.documents;
  // Files that the plan restores are checked by the safety rules on the hosts, not here.
  const isReplaced = plan.kind === 'destroy' || pending.some((step) => effectsOf(step).rewinds);
  if (isSame && (isReplaced || stops.size + starts.size === 0)) return [];
  const present = findingsOf(before.spec, before.documents, context);
  const later = isSame ? present : findingsOf(after.spec, after.documents, context);
  const existing = new Set(existingAt(present, later));
  const isKnown = ({ rule, severity, host, alias, line }: Finding): boolean =>
    known.some(
      (each) =>
        each.rule === rule &&
        (severity !== 'error' || (each.host === host && each.alias === alias && each.line === line)),
    );
  const notes = later.filter(
    (each, at) =>
      each.severity !== 'info' && !isKnown(each) && (!existing.has(at) || concerns(outlook, each)),
  );
  return hideSecrets(withoutStartClaims(notes, () => findingsOf(before.spec, applied, context)))
    .map(unasked)
    .map(({ fix: _, ...note }) => ({ ...note, severity: 'warning' }));
}
