import 'server-only';
import { setMaxListeners } from 'node:events';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { decodeConfig } from '@/lib/core/encoding/decode';
import { isAppError } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext, StepPreview } from './action';
import { checksOf } from './checks';
import { runRedactor } from './connections';
import { productDeps, type RunDeps } from './deps';
import { diffLines } from './diff';
import { type Redact, runError } from './error-view';
import type { Plan, PlanStage, PlanStep } from './plan';
import { parsePlan } from './plan-schema';
import { PreviewHosts } from './preview-hosts';
import { bindStep, effectsOf } from './registry';
import { awaitWithGrace, stopScope } from './stop';
import type { FileDiff, PlanDryRun, StepDryRun } from './view';

const STEP_MS = 20_000;
/** The engine causes these errors, so the dry run shows the step as unknown instead of refused. */
const OF_ENGINE = [
  'RUN-BAD-ARGS',
  'RUN-CANCELLED',
  'RUN-HOST',
  'RUN-INTERRUPTED',
  'RUN-SHUTDOWN',
  'RUN-STEP-DEADLINE',
  'RUN-UNKNOWN-ACTION',
];
const GRACE_MS = 1000;

export interface PreviewInput {
  clusterId: string;
  plan: Plan;
  deps?: Partial<RunDeps>;
}

/** Dry run: each step's safety checks, commands, file diffs and whether it is already done. Changes nothing. Steps on an unreachable host are unknown. */
export async function previewPlan({ clusterId, plan, deps }: PreviewInput): Promise<PlanDryRun> {
  const { signal } = new AbortController();
  // One listener per step on the same signal is intended, not a leak.
  setMaxListeners(0, signal);
  const all = { ...productDeps(), ...deps };
  const hosts = new PreviewHosts(
    all,
    signal,
    plan.stages.flatMap(({ steps }) => steps),
  );
  const clusterRedact = runRedactor([], await all.clusterSecrets(clusterId), plan);
  const staged = parsePlan(plan).stages.flatMap((stage) => stage.steps.map((step) => ({ stage, step })));
  const withLock = keyedMutex();
  try {
    const inspected = staged.map(({ stage, step }) =>
      withLock(step.hostId ?? '', () => dryRunStep({ clusterId, stage, step, hosts, signal, clusterRedact })),
    );
    const steps = inPlanOrder(
      await Promise.all(inspected),
      staged.map(({ step }) => step),
    );
    const done = new Set(steps.flatMap(({ key, state }) => (state === 'done' ? key : [])));
    const { before, after } = checksOf(plan, (key) => done.has(key));
    return {
      steps: steps.map((step) => ({ ...step, checks: before.get(step.key) ?? [] })),
      finalChecks: after,
    };
  } finally {
    hosts.close();
  }
}

/**
 * Each step was checked against the hosts as they are now. Once an earlier step has stopped nodes, that no longer
 * shows that a later step will be skipped, or refused because nodes run. After one that clears the hosts, it shows
 * nothing.
 */
function inPlanOrder(results: StepDryRun[], steps: PlanStep[]): StepDryRun[] {
  const stop = steps.findIndex(
    (step, at) => results[at]?.state === 'needed' && effectsOf(step).stops.length > 0,
  );
  const cleared = steps.findIndex((step) => effectsOf(step).clears);
  const isOutdated = (step: PlanStep | undefined, result: StepDryRun) =>
    ['BACKUP-RUNNING', 'UPGRADE-RUNNING'].includes(result.why?.code ?? '') ||
    (step && result.state === 'done' && result.files.length === 0 && effectsOf(step).stops.length === 0);
  return results.map((result, at) =>
    (cleared >= 0 && at > cleared && result.state !== 'unknown') ||
    (stop >= 0 && at > stop && isOutdated(steps[at], result))
      ? { ...result, state: 'needed', why: undefined }
      : result,
  );
}

interface Inspection {
  clusterId: string;
  stage: PlanStage;
  step: PlanStep;
  hosts: PreviewHosts;
  signal: AbortSignal;
  clusterRedact: Redact;
}

/** Compares the file that a step would write with its present content (absent: it would be new); secrets are masked in both. */
function compareFile(
  file: { path: string; content: string; mode?: number },
  present: Buffer | undefined,
  redact: Redact,
): FileDiff {
  const base = { path: file.path, ...(file.mode === undefined ? {} : { mode: file.mode }) };
  const before = present && decodeConfig(present, file.path).text;
  // Mask after comparing, so that a changed secret shows as a changed line.
  const lines = diffLines(before ?? '', file.content).map((line) => ({ ...line, text: redact(line.text) }));
  if (before === undefined) return { ...base, state: 'new', lines };
  return { ...base, state: before === file.content ? 'same' : 'changed', lines };
}

async function dryRunStep(inspect: Inspection): Promise<StepDryRun> {
  const { stage, step, hosts } = inspect;
  const base = {
    key: step.key,
    stageKey: stage.key,
    title: step.title,
    ...(step.hostId ? { hostId: step.hostId } : {}),
    ...(step.host ? { host: step.host } : {}),
  };
  const redact: Redact = (text) => inspect.clusterRedact(hosts.redact(text));
  const scope = stopScope(inspect.signal, STEP_MS);
  let described: StepPreview = { commands: [] };
  try {
    described = bindStep(step).describe();
    const seen = await awaitWithGrace(
      scope.run(() => inspectAt(inspect, described, scope.signal, redact)),
      scope.signal,
      GRACE_MS,
    );
    return { ...base, ...seen, commands: described.commands.map(redact) };
  } catch (error) {
    const refused = isAppError(error) && !isHostFailure(error.code) && !OF_ENGINE.includes(error.code);
    const files = (described.files ?? []).map((file) => ({
      ...compareFile(file, undefined, redact),
      state: 'unknown' as const,
    }));
    return {
      ...base,
      state: refused ? 'refused' : 'unknown',
      why: runError(error, redact),
      commands: described.commands.map(redact),
      files,
    };
  } finally {
    scope.end();
  }
}

async function inspectAt(
  inspect: Inspection,
  described: StepPreview,
  signal: AbortSignal,
  redact: Redact,
): Promise<Pick<StepDryRun, 'state' | 'files'>> {
  const { step, hosts } = inspect;
  const connection = step.hostId ? await hosts.get(step.hostId, signal) : undefined;
  const state = (await bindStep(step).check?.(contextOf(inspect, signal))) ?? 'needed';
  const files = [];
  for (const file of described.files ?? []) files.push(await fileOn(connection, file, signal, redact));
  return { state, files };
}

async function fileOn(
  connection: HostConnection | undefined,
  file: NonNullable<StepPreview['files']>[number],
  signal: AbortSignal,
  redact: Redact,
) {
  if (!connection) return compareFile(file, undefined, redact);
  try {
    return compareFile(file, await connection.readFile(file.path, { timeoutMs: 10_000, signal }), redact);
  } catch (error) {
    return {
      ...compareFile(file, undefined, redact),
      state: 'unknown' as const,
      error: runError(error, redact),
    };
  }
}

function contextOf({ clusterId, step, hosts }: Inspection, signal: AbortSignal): ActionContext {
  return {
    runId: 'preview',
    clusterId,
    step,
    signal,
    log: () => undefined,
    progress: () => undefined,
    connect: (hostId) => hosts.get(hostId, signal),
  };
}
