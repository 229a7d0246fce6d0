// Sums up the nodes of each host, because they usually share a cause. Pure.

import type { AlertKind } from '@/lib/alerts/checks/list';
import { groupBy } from '@/lib/core/group-by';
import { type Remedy, targetsOf } from '@/lib/core/text';
import type { ProbeProblem } from '@/lib/monitoring/probes/results';
import type { Outlook } from '@/lib/safety/next-start/outlook';

const SHOWN = 12;
const distinct = (all: string[]): string[] => [...new Set(all)];
const joined = (texts: Remedy[]): Remedy => ({
  en: distinct(texts.map(({ en }) => en)).join(' '),
  zh: distinct(texts.map(({ zh }) => zh)).join(''),
  ...targetsOf(...texts),
});

function startProblems(subject: string, outlooks: Outlook[]): ProbeProblem<AlertKind>[] {
  const all = outlooks.flatMap(({ hazards }) => hazards);
  if (all.length === 0) return [];
  const alike = [...groupBy(all, ({ rule }) => rule).values()];
  // Alerts store only these lines, and `fixPage` reads them, so keep the form `CODE: names`.
  const lines = alike.flatMap((found) => [
    `${found[0].rule}: ${distinct(found.map(({ alias = subject }) => alias)).join(', ')}`,
    ...distinct(found.flatMap(({ seen }) => seen?.split('\n') ?? [])).slice(0, SHOWN),
  ]);
  const remedies = alike.flatMap(([{ remedy }]) => remedy ?? []);
  return [
    {
      rule: 'start-at-risk',
      subject,
      message: joined(alike.map(([{ message }]) => message)),
      seen: lines.join('\n'),
      remedy: remedies.length > 0 ? joined(remedies) : undefined,
      names: distinct(all.map(({ rule, alias = '' }) => `${alias} ${rule}`)),
      ...(all.every(({ severity }) => severity !== 'error') && { severity: 'warning' }),
    },
  ];
}

export function writeProblems(subject: string, outlooks: Outlook[]): ProbeProblem<AlertKind>[] {
  const faults = outlooks.flatMap(({ unwritable }) => unwritable);
  if (faults.length === 0) return [];
  const names = outlooks.flatMap(({ node, unwritable }) => (unwritable.length > 0 ? node.alias : []));
  const causes = faults.map(({ fault }) =>
    fault === 'full'
      ? { en: 'A disk has no free space or no free inodes.', zh: '磁盘空间或 inode 已耗尽。' }
      : {
          en: 'A path is read-only, or closed to the node’s user.',
          zh: '路径只读，或节点的运行用户无权写入。',
        },
  );
  const what = {
    en: `${names.join(', ')} cannot write to the listed paths on ${subject}.`,
    zh: `${names.join('、')} 无法写入 ${subject} 上的所列路径。`,
  };
  const seen = distinct(faults.map((each) => each.subject))
    .slice(0, SHOWN)
    .join('\n');
  return [{ rule: 'directory-unwritable', subject, message: joined([what, ...causes]), seen, names }];
}

export const hostProblems = (outlooks: Outlook[]): ProbeProblem<AlertKind>[] =>
  [...groupBy(outlooks, ({ node }) => node.address)].flatMap(([address, own]) => [
    ...startProblems(address, own),
    ...writeProblems(address, own),
  ]);
