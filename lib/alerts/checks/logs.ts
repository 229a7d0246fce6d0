import { mentionsError } from '@/lib/core/errors/system-errors';
import { lineHead } from '@/lib/monitoring/logs/format';
import type { LogHit } from '../observe/types';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { excuseFor } from './excuses';
import { type Condition, DOWN, follows, sameNodes, soonAfter, UNWRITABLE } from './links';
import { onceRead } from './results';

const hourMs = 3_600_000;

/** The subject of a log alert is a node alias followed by the pattern. */
const nodeOf = (subject: string): string => subject.split(' ', 1)[0] as string;

const ofFullDisk: Condition = (cause, line, all) =>
  (/^\S+ disk-full/.test(line.subject) || mentionsError(line.subject, 'full')) && sameNodes(cause, line, all);

const ofThatOutage: Condition = (...both) => sameNodes(...both) && soonAfter(...both);

/** The outage or run has not ended yet, but the node is back or on its way. */
const isBeingRepaired = (scene: Scene, { alias, at, trouble }: LogHit): boolean =>
  trouble === 'ending' &&
  (excuseFor(scene, alias) === 'run' ||
    (scene.status?.nodes ?? []).some(
      (node) => node.alias === alias && ['starting', 'running'].includes(node.health) && node.since > at,
    ));

export const logChecks = {
  'log-line': {
    name: { en: 'Log pattern matched', zh: '日志内容' },
    explanation: {
      en: 'A line in a node’s log matches one of the log patterns below. The alert clears when you acknowledge it, or when no line has matched for the number of hours set in this rule. Deck reads new log lines every minute.',
      zh: '节点日志中出现下方列出的监控内容。您确认告警后，或这些内容在本规则设定的小时数内未再出现时，告警解除。Deck 每分钟读取一次新增日志。',
    },
    remedy: {
      en: 'Open the node’s log at the matching line. Acknowledge the alert when you have dealt with the cause.',
      zh: '请打开节点日志查看匹配的行，排除原因后确认告警。',
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 168, step: 1, stricter: 'higher' },
    hasOwnSeverity: true,
    standard: standard('warning', 0, 0, 24),
    nature: 'past',
    concerns: 'record',
    source: 'logs',
    page({ subject, seen }): string {
      const at = lineHead(seen)?.stamp;
      return `logs?${new URLSearchParams({ node: nodeOf(subject), ...(at && { at }) })}`;
    },
    label: nodeOf,
    causes: [
      follows(UNWRITABLE, ofFullDisk),
      follows([...DOWN, 'node-crashing', 'incident node-crashing'], ofThatOutage),
    ],
    // A log line is a quotation, even if the pattern is named after it.
    evidence: (seen) => seen,
    isOver: onceRead('logHits'),
    *judge(scene: Scene, { threshold }: Setting): Iterable<Observed> {
      const isRecent = (time: number): boolean => scene.now - time <= (threshold ?? 0) * hourMs;
      for (const hit of scene.facts.logHits ?? []) {
        const { alias, pattern, name, at, repeatedAt } = hit;
        if (!isRecent(at) || hit.trouble === 'over') continue;
        const repeats = repeatedAt !== undefined && isRecent(repeatedAt);
        yield {
          subject: `${alias} ${pattern}`,
          state: isBeingRepaired(scene, hit) ? 'between' : 'bad',
          severity: repeats ? 'critical' : hit.severity,
          // A new name has an open alert sent again.
          ...(repeatedAt !== undefined && { names: repeats ? [alias] : [] }),
          message: repeats
            ? {
                en: `The log of ${alias} matched the alert pattern “${name.en}” at least three times in five minutes.`,
                zh: `${alias} 的日志在五分钟内至少三次匹配监控内容“${name.zh}”。`,
              }
            : {
                en: `A line in the log of ${alias} matches the alert pattern “${name.en}”.`,
                zh: `${alias} 的日志中有一行匹配监控内容“${name.zh}”。`,
              },
          seen: hit.line,
          at,
        };
      }
    },
  },
} satisfies Checks;
