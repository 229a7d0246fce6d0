// Reviews, starts and follows runs, and tells the model what the user has confirmed.
import type { Review } from '@/lib/api/requests/operation-schemas';
import type { Run } from '@/lib/api/requests/run-schemas';
import { Refusal } from './deck.ts';
import { endFaults, strike } from './faults.ts';
import { newest, resolved } from './inputs.ts';
import { OUTAGE_HAZARDS } from './model.ts';
import { OPERATIONS } from './operations.ts';
import type { Scene } from './scene.ts';
import type { RunStep } from './steps.ts';
import { dayOf, TABLES } from './writer.ts';

/** A run that waits for a fault to end has this long before the fault is repaired. */
const REPAIR_AFTER_S = 45;
const ENDLESS_S = 15 * 60;
/** What any run may ask on a sound cluster. */
const USUAL =
  /^(OPERATE-(CONFIRM|DOWNTIME|AWAY|LEADER|INTERVAL)|UPGRADE-(CONFIRM|ASK-.*)|BACKUP-TYPED|RESTORE-AWAY|SETUP-(CONFIRM|HA-RISK|HA-REHEARSAL|UNDOCUMENTED))$/;

export interface Outcome {
  /** A run's status, `refused` by Deck, or `declined` by the walk. */
  status: string;
  /** The codes that say why. */
  codes?: string;
  detail?: string;
}

export interface Request {
  kind: string;
  input?: Record<string, unknown>;
  /** The run to resume. */
  runId?: string;
}

type Findings = Review['findings'];

const objection = (status: string, findings: Findings): Outcome => ({
  status,
  codes: [...new Set(findings.map(({ rule }) => rule))].join(' '),
  detail: `${findings[0]?.message.en} ${findings[0]?.seen ?? ''}`,
});

/** Returns what the confirmed run may do to the rows. */
async function effectOf({ deck, rows }: Scene, { kind, input = {} }: Request, { findings }: Review) {
  const asks = (rule: string): boolean => findings.some((finding) => finding.rule === rule);
  const table = String(input.database).replace('dfs://', '');
  const backTo = async (path: string, tables: string[], isComplete = false) => {
    const runId = (await newest(deck, `${deck.cluster}/${path}`))?.runId ?? '';
    return (hasSucceeded: boolean) => {
      for (const each of tables) rows.goBack(runId, each, isComplete && hasSucceeded);
    };
  };
  if (kind === 'drop-partitions')
    return () => rows.release(table, (row) => dayOf(row) < new Date(String(input.before)).getUTCDate());
  if (kind === 'table-restore' && !input.newDatabase) return backTo('restore-points', [table], true);
  if (asks('RESTORE-LOSES')) return backTo('backups', TABLES);
  if (asks('ROLLBACK-NEW-DATA')) return backTo('upgrades', TABLES);
  return undefined;
}

/** Returns the run once it has ended or paused. */
export async function follow(scene: Scene, runId: string, during?: RunStep['during']): Promise<Run> {
  const { deck, model, journal } = scene;
  let due = during;
  for (let since = model.now; ; await scene.pause(due ? 200 : 1000)) {
    const run = await deck.call<Run>(`/runs/${runId}`);
    if (!run.active) return run;
    if (due && run.done >= due.at * run.total) {
      const stage = run.stages.find(({ steps }) => steps.some(({ status }) => status === 'running'));
      journal.note(`  ${due.fault} in ${stage?.key ?? 'no stage'}`);
      await strike(scene, due, runId);
      due = undefined;
      since = model.now;
    }
    if (model.now - since > REPAIR_AFTER_S) await endFaults(scene);
    if (model.now - since > ENDLESS_S) model.report('endless-run', `A run of ${run.kind} does not end.`);
  }
}

interface Manner {
  accepts(rule: string): boolean;
  /** Starts the run, and returns its id or why it did not start. */
  start(path: string, review: Review): Promise<string | Outcome>;
  during?: RunStep['during'];
}

async function attempt(scene: Scene, request: Request, { accepts, start, during }: Manner): Promise<Outcome> {
  const { deck, model, journal, effects } = scene;
  const { kind, input } = request;
  const path = request.runId ? `/runs/${request.runId}/resume` : `${deck.cluster}/operations/${kind}`;
  const review = await deck.call<Review>(`${path}/review`, { input });
  const { blocked, findings, summary } = review;
  if (blocked)
    return objection(
      'refused',
      findings.filter((each) => each.severity === 'error' && !each.accept),
    );
  model.reviewed(kind, review);
  const hazards = findings.filter(({ accept, routine }) => accept && !routine);
  const unwanted = hazards.filter(({ rule }) => !accepts(rule));
  if (unwanted.length > 0) return objection('declined', unwanted);
  const asked = new Set(findings.flatMap(({ rule, accept }) => (accept ? rule : [])));
  journal.note(`  review: impact ${summary?.impact}, accepted ${[...asked].join(' ') || 'nothing'}`);
  const effect = await effectOf(scene, request, review);
  const mark = scene.rows.mark();
  model.runBegins(kind, review);
  let hasSucceeded = false;
  try {
    const runId = await start(path, review);
    if (typeof runId !== 'string') return runId;
    if (!request.runId) mark(runId);
    if (effect) effects.set(runId, effect);
    const { status, error, kind: stored } = await follow(scene, runId, during);
    hasSucceeded = status === 'succeeded';
    effects.get(runId)?.(hasSucceeded);
    const name = request.runId ? stored : kind;
    journal.count(hasSucceeded ? 'Runs that succeeded' : 'Runs that stopped', name);
    if (hasSucceeded) scene.done.push(name);
    else for (const line of await logOf(scene, runId)) journal.append('runs.log', line);
    return { status, codes: error?.code, detail: error && `${error.text.en} ${error.seen ?? ''}` };
  } finally {
    model.runEnded(hasSucceeded);
  }
}

async function logOf({ deck }: Scene, runId: string): Promise<string[]> {
  return (await deck.shell(`deck runs show ${runId}`)).text.split('\n');
}

export async function carryOut(scene: Scene, request: Request, manner: Manner): Promise<Outcome> {
  const outcome = await attempt(scene, request, manner).catch((error): Outcome => {
    if (!(error instanceof Refusal)) throw error;
    scene.refused(error);
    return { status: 'refused', codes: error.code, detail: error.message };
  });
  const { status, codes = '', detail = '' } = outcome;
  scene.journal.note(`  ${request.kind} ${status} ${codes} ${detail.slice(0, 400)}`);
  if (status === 'refused' || status === 'declined') scene.journal.count(`Runs ${status}`, request.kind);
  // A destroyed cluster has no nodes.
  await scene.findNodes().catch((error) => scene.refused(error));
  return outcome;
}

/** Plays a drawn run through the API. */
export async function playRun(
  scene: Scene,
  { run: kind, input: given, during, expect }: RunStep,
): Promise<void> {
  const { deck, journal } = scene;
  const input = await resolved(deck, given);
  if (!input) journal.note('  there is nothing to run it on');
  const manner: Manner = {
    during,
    accepts: (rule) => [USUAL, OUTAGE_HAZARDS, OPERATIONS[kind]?.asks].some((codes) => codes?.test(rule)),
    async start(path, { findings, word }) {
      const consent = { accepted: findings.map(({ key }) => key), word };
      return (await deck.call<{ runId: string }>(`${path}/start`, { input, consent })).runId;
    },
  };
  const outcome = input && (await carryOut(scene, { kind, input }, manner));
  if (expect && outcome?.status !== expect)
    throw new Error(`The run of ${kind} should have ended as ${expect}.`);
}
