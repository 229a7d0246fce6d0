// How findings report what Deck cannot tell, and who may go on regardless (ADR 087).

import type { RoleName } from '@/lib/core/access/roles';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import {
  type CannotTell,
  type CheckName,
  callAndReply,
  cannotTellSentence,
  waivableChecks,
} from './cannot-tell';
import { itemToken } from './consent';
import { asked, type Finding, forbids, isQuestion, unasked } from './finding';
import { finding } from './make-finding';

const confirmAdvice = (assumption: string): Text => ({
  en: `This check relies on an unconfirmed assumption (${assumption}), so an administrator can also confirm it and continue.`,
  zh: `此项检查基于尚未证实的假设（${assumption}），管理员也可以确认后继续。`,
});

/**
 * Gives a finding the way past what Deck cannot tell. With a check, a waiver answers it. With an assumption, it becomes
 * a hazard that only an administrator can confirm.
 */
export function inDoubt(found: Finding, reason: CannotTell | undefined): Finding {
  if (!reason) return found;
  const { check, assumption, because } = reason;
  const waivable = check ? { ...found, check, remedy: joinTexts(found.remedy, waiveAdvice(check)) } : found;
  if (!assumption) return waivable;
  return asked(waivable, {
    accept: 'word',
    assumption,
    why: joinTexts(found.why, because),
    remedy: joinTexts(waivable.remedy, confirmAdvice(assumption)),
  });
}

/** Returns the findings as they apply to a role. For all but administrators, those that rest on an assumption are blockers. */
export function forRole(findings: Finding[], role: RoleName | undefined): Finding[] {
  if (role === 'administrator') return findings;
  return findings.map((each) => (isQuestion(each) && each.assumption ? unasked(each) : each));
}

export type Waivers = ReadonlySet<CheckName>;

export const waiveAdvice = (check: CheckName): Remedy => ({
  en: `So that Deck does not ask again on this DolphinDB version, an administrator can waive the check “${check}”.`,
  zh: `如不希望 Deck 在此 DolphinDB 版本上再次询问，管理员可以豁免“${check}”检查。`,
  targets: [`POST /clusters/{clusterId}/waivers check=${check}`],
});

/** The token with which a run goes without a check, in its findings and its waits alike. */
export const cannotTellKey = (check: CheckName): string => itemToken({ rule: 'CANNOT-TELL' }, check);

/** Returns the hazard of a run that relies on a check which cannot tell. */
export function cannotTellFinding(untold: CannotTell & { check: CheckName }): Finding {
  const { check } = untold;
  const blocker = finding.error('CANNOT-TELL', {
    ...cannotTellSentence(check),
    seen: callAndReply(untold),
    covers: [check],
  });
  return inDoubt(blocker, { check, assumption: 'FN-41', because: waivableChecks[check].givesUp });
}

/** Replaces the findings that a waiver answers by one note for each check. A blocker stays. */
export function withWaivers(findings: Finding[], waivers: Waivers): Finding[] {
  const noted = new Set<CheckName>();
  return findings.flatMap((each) => {
    const { check, seen } = each;
    if (!check || !waivers.has(check) || forbids(each)) return each;
    if (noted.has(check)) return [];
    noted.add(check);
    return finding.info('CHECK-WAIVED', {
      ...joinTexts(cannotTellSentence(check), {
        en: `An administrator has waived the check “${check}”.`,
        zh: `管理员已豁免“${check}”检查。`,
      }),
      ...(seen && { seen }),
      why: waivableChecks[check].givesUp,
    });
  });
}
