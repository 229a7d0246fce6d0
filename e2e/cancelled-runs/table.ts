import { readFileSync, writeFileSync } from 'node:fs';
import { placed } from '../upgrade-faults/table.ts';

/** How a run that was cancelled in one stage continued after Start. */
export interface Outcome {
  stage: string;
  on: 'resumed' | 'started again' | 'replanned' | 'finished';
  /** Start was rejected because the hosts may have binaries of two versions. */
  held?: true;
}

/** The outcomes of cancelling an operation in each of its stages. */
export interface Walked {
  title: string;
  outcomes: Outcome[];
}

const HEAD = '### ';

const section = ({ title, outcomes }: Walked) =>
  [
    `${HEAD}${title}`,
    '',
    '| cancelled in | then Start, and the run was |',
    '| --- | --- |',
    ...outcomes.map(
      ({ stage, on, held }) => `| \`${stage}\` | ${on}${held ? '; no node was started' : ''} |`,
    ),
  ].join('\n');

const file = 'e2e/cancelled-runs/RESULTS.md';

/** Writes one operation's table into the document, leaving the other tables unchanged. */
export function write(walked: Walked): void {
  const document = readFileSync(file, 'utf8');
  const [, ...old] = document.split(new RegExp(`^${HEAD}`, 'm'));
  const others = old.map((text) => `${HEAD}${text.split('<!--')[0]?.trim()}`);
  const at = others.findIndex((text) => text.startsWith(`${HEAD}${walked.title}\n`));
  others.splice(at < 0 ? others.length : at, at < 0 ? 0 : 1, section(walked));
  writeFileSync(file, placed(document, others.join('\n\n')));
}
