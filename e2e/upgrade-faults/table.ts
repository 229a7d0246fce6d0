import { type Cell, type Fault, faults, keyOf, type Moment, moments, type Outcome } from './cells.ts';
import type { Kept } from './results.ts';

const words: Record<Fault, string> = {
  deck: 'Deck killed with -9',
  disk: 'disk of a host full',
  leader: 'leading controller killed',
  link: 'link of a host cut',
  power: 'host without power',
};

/** Returns a short summary of a cell's outcome. */
export function describeOutcome(outcome: Outcome | undefined): string {
  if (!outcome) return 'not run';
  const { way, code, at, waited, metadata } = outcome;
  const stopped = `${waited ? 'waited, ' : ''}${code || 'stopped'}${at ? ` in ${at}` : ''}`;
  switch (way) {
    case 'untouched':
      return waited ? 'waited until it was repaired, finished' : 'finished';
    case 'none':
      return 'no leader then';
    case 'retried':
      return `${stopped}; resumed, finished`;
    case 'continued':
      return `${stopped}; replanned, finished`;
    case 'rolled-back':
      return [
        ...(code ? [stopped] : []),
        'rolled back',
        ...(metadata ? ['metadata as in the backup'] : []),
      ].join('; ');
    case 'no-way-on':
      return `**STUCK** ${stopped}`;
  }
}

const row = (cells: string[]) => `| ${cells.join(' | ')} |`;

function tableOf(
  stages: string[],
  results: Kept['results'],
  heads: string[],
  cell: (stage: string, head: number) => Cell,
): string {
  const lines = stages.map((stage) =>
    row([
      `\`${stage}\``,
      ...heads.map((_, at) => describeOutcome(results[keyOf(cell(stage, at))]).replaceAll('|', '\\|')),
    ]),
  );
  return [row(['stage', ...heads]), row(['---', ...heads.map(() => '---')]), ...lines].join('\n');
}

function counts({ results, stages }: Kept): string {
  const all = Object.entries(results).flatMap(([key, each]) => (key.startsWith('back ') ? [] : [each]));
  const of = (...ways: Outcome['way'][]) => all.filter(({ way }) => ways.includes(way)).length;
  const possible = stages.length * (faults.length * moments.length + 1);
  return [
    `${all.length} of ${possible} cases run`,
    `${of('untouched')} finished without help`,
    `${of('retried')} after a resume`,
    `${of('continued')} replanned`,
    `${of('rolled-back')} rolled back`,
    `${of('none')} had no leader to kill`,
    `${of('no-way-on')} could not be completed`,
  ].join(', ');
}

const moment: Record<Moment, string> = {
  before: 'at its start',
  in: 'while its first step works',
  after: 'its work done, not recorded yet',
};

/** Returns the generated table of faults during a rollback. */
function backTable({ backStages, results }: Kept): string {
  return tableOf(
    backStages,
    results,
    faults.map((each) => words[each]),
    (stage, at) => ({ goal: 'back', stage, fault: faults[at] ?? 'deck', moment: 'in' }),
  );
}

/** Returns the generated tables of faults during an upgrade. */
function tables(kept: Kept): string {
  const { stages, results } = kept;
  const [from, to] = kept.versions;
  const parts = faults.map((fault) =>
    [
      `### ${words[fault]}`,
      tableOf(
        stages,
        results,
        moments.map((each) => moment[each]),
        (stage, at) => ({ goal: 'finish', stage, fault, moment: moments[at] ?? 'in' }),
      ),
    ].join('\n\n'),
  );
  const back = tableOf(stages, results, [`${words.deck} ${moment.in}, then rolled back`], (stage) => ({
    goal: 'roll-back',
    stage,
    fault: 'deck',
    moment: 'in',
  }));
  return [
    `${kept.hosts} hosts, from ${from} to ${to} and on to releases after it. ${counts(kept)}.`,
    ...parts,
    '### Rolled back instead',
    back,
  ].join('\n\n');
}

/** Returns the report of all results so far. README.md explains its words. */
export function reportOf(kept: Kept): string {
  return `${['# Upgrades under faults', tables(kept), '### During a rollback', backTable(kept)].join('\n\n')}\n`;
}
