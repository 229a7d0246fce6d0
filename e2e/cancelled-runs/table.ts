import { mkdirSync, writeFileSync } from 'node:fs';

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

const section = ({ title, outcomes }: Walked) =>
  [
    `# ${title}`,
    '',
    '| cancelled in | then Start, and the run was |',
    '| --- | --- |',
    ...outcomes.map(
      ({ stage, on, held }) => `| \`${stage}\` | ${on}${held ? '; no node was started' : ''} |`,
    ),
  ].join('\n');

const FOLDER = 'test-results/cancelled-runs';

export function write(walked: Walked): void {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(`${FOLDER}/${walked.title.toLowerCase().replace(/\W+/g, '-')}.md`, `${section(walked)}\n`);
}
