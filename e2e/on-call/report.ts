import type { Entry } from './record';
import { type Score, score, seconds } from './score';

function lineOf(entry: Entry): string | undefined {
  if ('text' in entry) return entry.text.replaceAll(/\n+/g, ' | ');
  if (entry.type === 'badge') return `badge ${entry.badge}: ${entry.why}`;
  if (entry.type === 'alert') return `${entry.event} ${entry.rule}`;
  if ('at' in entry || ('ok' in entry && entry.ok)) return undefined;
  return `${'access' in entry ? `${entry.access} fail` : entry.type} for ${seconds(entry.to - entry.from)}`;
}

function history(record: Entry[], { scene, misses }: Score): string[] {
  const lines = record
    .map((entry) => ({ at: 'at' in entry ? entry.at : entry.from, line: lineOf(entry) }))
    .filter(({ at, line }) => line && at >= scene.from && at < scene.until)
    .sort((a, b) => a.at - b.at)
    .map(({ at, line }) => `${seconds(at - scene.from).padStart(8)}  ${line}`);
  return ['', ...misses.map((miss) => `MISS ${miss}`), ...lines];
}

export const HEADER = '| Scene | Outage reported | False alarms | Messages | Green again |\n';

function rowOf({ scene, toldMs, falseAlarms, messages, allowed, greenMs }: Score): string {
  const told = toldMs === undefined ? '-' : seconds(toldMs);
  return `| ${scene.name} | ${told} | ${falseAlarms} | ${messages} of ${allowed} | ${seconds(greenMs)} |\n`;
}

/** Returns the scores, and the history of each scene that missed a target. */
export function report(record: Entry[], scores = score(record)): string {
  const histories = scores.flatMap((each) => (each.misses.length > 0 ? history(record, each) : []));
  return [...scores.map(rowOf), ...histories.map((line) => `${line}\n`)].join('');
}

export const reportLast = (record: Entry[]): string => report(record, score(record).slice(-1));
