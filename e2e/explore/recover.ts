// Ends the faults, and follows Deck's next steps until the cluster is healthy.
import type { Step } from '@/lib/api/answers';
import type { State } from './deck.ts';
import { endFaults } from './faults.ts';
import { newest } from './inputs.ts';
import { carryOut, follow, type Outcome } from './runs.ts';
import type { Scene } from './scene.ts';

/** Seconds on the model's clock for which Deck may have nothing useful to say. It allows a start five minutes. */
const PATIENCE_S = { wait: 360, other: 240 };
/** Advice must stand for this long, because it takes Deck a poll or two to see a repair. */
const STEADY_S = 5;
/** The faults have ended, so a task is done already. After this long, the user asks for a check or takes the alternative. */
const TASK_S = 30;
const RETRY_AFTER_S = 20;
const MOST_STEPS = 12;

const nameOf = (step: Step | null): string => step?.command ?? step?.task ?? step?.kind ?? 'nothing';

/** Deck remembers repeated failures for some minutes, but their cause was the walk. */
const adviceOf = ({ nextStep }: State): State['nextStep'] =>
  nextStep?.task === 'find-cause' ? null : nextStep;

/** Returns why the cluster is not healthy. */
async function ailmentOf({ model, writer }: Scene, state: State, since: number): Promise<string | undefined> {
  const down = state.nodes.find(({ condition }) => condition !== 'running' && condition !== 'slow');
  if (down) return `${down.alias} is ${down.condition}`;
  if (model.isFailing() || model.wroteAt <= since) return 'writes fail';
  if (state.service.reads !== 'yes' || state.service.writes !== 'yes')
    return `Deck says: ${state.headline.en}`;
  return writer.checkRows();
}

/** Returns a step that the user can take, or nothing once the cluster is healthy. */
async function nextAction(scene: Scene): Promise<Step | undefined> {
  const { deck, model } = scene;
  const began = model.now;
  let seen = { name: '', since: began, isChecked: false };
  for (; ; await scene.pause(2000)) {
    const state = await deck.state();
    const step = adviceOf(state);
    if (nameOf(step) !== seen.name) seen = { name: nameOf(step), since: model.now, isChecked: false };
    const stood = model.now - seen.since;
    if (stood < STEADY_S && model.now - began < PATIENCE_S.wait) continue;
    if (step?.command) return step;
    const ailment = step
      ? `the next step stays "${step.label.en}". ${step.why.en}`
      : await ailmentOf(scene, state, began);
    if (!ailment) return undefined;
    if (stood > 2 * TASK_S && step?.otherwise?.command && step.otherwise.operation !== 'declare-lost')
      return step.otherwise;
    if (stood > TASK_S && !seen.isChecked) {
      seen.isChecked = true;
      const check = step?.task === 'repair-replicas' ? 'replicas' : 'health';
      await deck.call(`${deck.cluster}/${check}/check`, {}).catch((error) => scene.refused(error));
    }
    if (model.now - began > PATIENCE_S[step?.kind === 'wait' ? 'wait' : 'other'])
      model.report('no-recovery', `The faults have ended, but ${ailment}`);
    if (model.now - began > PATIENCE_S.wait) return undefined;
  }
}

/** Types the printed command, with the flags that accept whatever its review asks. */
export async function take(
  scene: Scene,
  { command = '', operation, input, action, runId }: Partial<Step>,
): Promise<Outcome> {
  const { deck } = scene;
  if (!operation && action !== 'resume') {
    if (action) await deck.shell(command);
    return { status: 'succeeded', detail: (await follow(scene, runId ?? '')).status };
  }
  const latest = async (): Promise<string> => {
    if (!runId) return (await newest(deck, `/runs?limit=1`))?.id ?? '';
    return `${runId} ${(await deck.call<{ attempt: number }>(`/runs/${runId}`)).attempt}`;
  };
  return carryOut(
    scene,
    { kind: operation ?? 'resume', input, runId },
    {
      accepts: () => true,
      async start(_, { findings, word }) {
        const hazards = new Set(findings.flatMap(({ flag }) => (flag ? `--accept '${flag}'` : [])));
        const flags = [
          ...hazards,
          word ? `--confirm '${word}'` : '',
          command.includes('--yes') ? '' : '--yes',
        ];
        const before = await latest();
        // The walk follows the run itself, so that it can tell one that never ends.
        const { ok, text } = await deck.shell([command.replace(' --wait', ''), ...flags].join(' '));
        const after = await latest();
        if (ok || after !== before) return runId ?? after;
        return { status: 'refused', codes: text.match(/\b[A-Z]+(-[A-Z]+)+\b/)?.[0], detail: text };
      },
    },
  );
}

export async function recover(scene: Scene): Promise<void> {
  const { journal, model } = scene;
  await endFaults(scene);
  const failures: string[] = [];
  for (let taken = 0; taken < MOST_STEPS; taken++) {
    const step = await nextAction(scene);
    if (!step) return journal.note(`  healthy, with ${scene.rows.acknowledged} rows acknowledged`);
    const name = nameOf(step);
    // One retry is fair, because the first failure may have come from a fault.
    const [last = '', earlier] = failures.filter((each) => each.startsWith(`${name}: `)).reverse();
    if (last === earlier)
      return model.report('repeated-advice', `Deck advises again what failed twice: ${last}`);
    journal.note(`advice: ${name}`);
    journal.count('Advice taken', step.operation ?? step.action ?? 'wait');
    const { status, codes } = await take(scene, step);
    if (status === 'succeeded') continue;
    failures.push(`${name}: ${status} ${codes}`);
    await scene.wait(RETRY_AFTER_S);
  }
  model.report('no-recovery', `The cluster is not healthy after ${MOST_STEPS} next steps.`);
}
