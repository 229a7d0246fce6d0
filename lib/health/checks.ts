import type { Remedy, Text } from '@/lib/core/text';
import { isFuture } from '@/lib/core/time/clock';
import { gapCauses, type Need } from './gap-causes';
import type { CheckName, CheckState, Gap, Problem } from './problem';
import type { Area } from './types';
import { areaWords } from './words';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** How often each check should run, and its page. Most have a job of their own that runs sooner. */
const CHECKS: Record<CheckName, { everyMs: number; href: string }> = {
  nodes: { everyMs: HOUR, href: '' },
  readiness: { everyMs: 2 * MINUTE, href: '/hosts' },
  tables: { everyMs: 2 * MINUTE, href: 'data' },
  licence: { everyMs: HOUR, href: 'licence' },
  hosts: { everyMs: 6 * HOUR, href: '/hosts' },
  clocks: { everyMs: 11 * MINUTE, href: '/hosts' },
  containers: { everyMs: 15 * MINUTE, href: '/hosts' },
  configuration: { everyMs: 24 * HOUR, href: 'config/drift' },
  backups: { everyMs: HOUR, href: 'backups/tables' },
  replicas: { everyMs: 15 * MINUTE, href: 'data/replicas' },
  streams: { everyMs: 15 * MINUTE, href: 'streams' },
  logs: { everyMs: 15 * MINUTE, href: 'logs' },
  services: { everyMs: HOUR, href: 'services' },
  compatibility: { everyMs: 24 * HOUR, href: 'upgrade/compatibility' },
  inspection: { everyMs: HOUR, href: '' },
};
/** Without these, a check has a gap that names no host or node. The other checks always name what they missed. */
const NEEDS: Partial<Record<CheckName, Need[]>> = {
  nodes: ['leader'],
  readiness: ['hosts', 'leader'],
  tables: ['leader', 'data-node'],
  licence: ['leader'],
  configuration: ['hosts', 'leader'],
  backups: ['leader', 'data-node'],
  replicas: ['leader', 'data-node'],
  streams: ['leader', 'data-node'],
  compatibility: ['leader', 'data-node'],
  inspection: ['hosts', 'nodes', 'leader'],
};
/** A result expires when two later ones have not come. */
const LIFETIME = 3;

const never: Text = { en: 'This check has not run yet.', zh: '此项检查尚未执行。' };
const expired: Text = { en: 'The last result is too old.', zh: '上次的检查结果已过期。' };
const remedy: Remedy = {
  en: 'Fix the cause, if one is named, and select “Check now”.',
  zh: '如已列出原因，请先排除，然后点击“立即检查”。',
  targets: ['POST /clusters/{clusterId}/health/check'],
};

export const areaOf = (name: CheckName): Area => (name === 'clocks' ? 'hosts' : name);

/** A check with its own interval also has its own rounds. */
export const isDue = ({ name, at, gaps, everyMs }: CheckState, now: number): boolean =>
  at === undefined || (!everyMs && (gaps.length > 0 || isFuture(at, now) || now - at > CHECKS[name].everyMs));

function gapsOf({ name, at, gaps, everyMs = 0, pauseMs = 0 }: CheckState, now: number): Gap[] {
  if (gaps.length > 0) return gaps;
  if (at === undefined) return [{ subject: '', why: never }];
  return Math.abs(now - at) > LIFETIME * Math.max(everyMs, pauseMs, CHECKS[name].everyMs)
    ? [{ subject: '', why: expired }]
    : [];
}

/** Returns what a check cannot vouch for. */
export function notChecked(check: CheckState, now: number): Problem[] {
  const area = areaOf(check.name);
  // One missing host or node leaves a gap, but does not keep the check from running.
  const needs = NEEDS[check.name]?.filter(
    (need) => check.gaps.length > 0 || need === 'leader' || need === 'data-node',
  );
  return gapsOf(check, now).map(({ subject, why, nature, href = CHECKS[check.name].href }) => ({
    key: `not-checked:${area}`,
    area,
    level: 'unknown',
    title: areaWords[area],
    subject,
    message: why,
    at: check.at,
    remedy,
    nature,
    causes: gapCauses(needs),
    advice: 'if-explained',
    href,
  }));
}
