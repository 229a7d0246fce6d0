import type { Observed, Rule, Scene } from './types';

const hourMs = 3_600_000;

/** Observes lines that recently matched in node logs. */
export function observeLogLines({ facts, now }: Scene, { threshold }: Rule): Observed[] {
  const recent = (facts.logHits ?? []).filter(({ at }) => now - at <= (threshold ?? 0) * hourMs);
  return recent.map(({ alias, pattern, name, severity, line }) => ({
    subject: `${alias} ${pattern}`,
    state: 'bad',
    severity,
    message: {
      en: `A line in the log of ${alias} matches the alert pattern “${name.en}”.`,
      zh: `${alias} 的日志中有一行匹配监控内容“${name.zh}”。`,
    },
    seen: line,
  }));
}
