// An administrator who knows nothing but Deck's next step.

import { setTimeout as sleep } from 'node:timers/promises';
import type { NextStep, Step } from '@/lib/state/answers';
import { isRunning } from '@/lib/state/condition';
import { addresses } from '@/lib/testing/sandbox';
import { Client } from '../../simulator/testing/client';
import { ANSWER_MS } from '../clients';
import { nodesOf, siteOf } from '../hosts';
import { agrees, type Model } from '../model';
import type { Api, State } from './api';
import type { Applications } from './applications';
import type { Damage } from './faults';

/** Only catches advice that never settles. */
const PATIENCE_MS = Number(process.env.LIFECYCLE_PATIENCE ?? 240) * 1000;
/** Longer than a poll, so that two equal answers rest on two observations. */
const LOOK_EVERY_MS = 2500;
const MOST_STEPS = 12;
const LASTING = /^(host-(unreachable|lost|hidden|cut-off|without-ssh|unwritable)|node-unresponsive)$/;

function nameOf(step: Step | null): string {
  if (step?.kind === 'operation') return `${step.operation} ${JSON.stringify(step.input)}`;
  if (step?.kind === 'task') return `${step.task} ${step.hosts}`;
  return step?.kind === 'run' ? step.action : (step?.kind ?? 'nothing');
}

function summaryOf({ service, incidents, nextStep }: State): string {
  const causes = incidents.map(({ cause, hosts, nodes }) => `${cause} ${hosts.length > 0 ? hosts : nodes}`);
  return `reads ${service.reads}, writes ${service.writes} (${causes.join('; ')}), next: ${nameOf(nextStep)}`;
}

export class OnCall {
  readonly damages = new Set<Damage>();
  readonly taken: string[] = [];
  readonly accepted: string[] = [];
  private readonly met = new Set<string>();

  constructor(
    private readonly api: Api,
    private readonly clients: Applications,
    private readonly model: Model,
  ) {}

  async findDataNodes(): Promise<void> {
    for (const node of await nodesOf(this.api.clusterId))
      if (node.role === 'datanode' || node.role === 'single') this.clients.sites.add(siteOf(node));
  }

  /** Slowness and repeated failures come from this test's own load and faults, so there is no cause to find. */
  private async look(): Promise<State> {
    const state = await this.api.state();
    const { nextStep } = state;
    return nextStep?.kind === 'task' && nextStep.task === 'find-cause' ? { ...state, nextStep: null } : state;
  }

  private damagesFor(step: Step): Damage[] {
    if (step.kind !== 'task') return [];
    return [...this.damages].filter(
      ({ host, tasks }) => tasks.includes(step.task) && step.hosts.includes(host),
    );
  }

  /** What becomes of lost data is for a person to decide. */
  private isLast(step: Step): boolean {
    if (step.kind !== 'task') return false;
    return (
      step.task === 'preserve-files' ||
      (step.task === 'repair-replicas' && this.accepted.includes('SETUP-DATA-LOST'))
    );
  }

  /** Deck may be unsure only while it reaches no majority of the controllers. */
  private isBlind({ nodes }: State): boolean {
    const silent = [...this.damages].flatMap(({ host, isSilent }) => (isSilent ? host : []));
    const controllers = nodes.filter(({ role }) => role === 'controller' || role === 'single');
    return 2 * controllers.filter(({ host }) => silent.includes(host)).length >= controllers.length;
  }

  private async isSound({ service, nodes }: State): Promise<boolean> {
    if (this.damages.size > 0 || service.reads !== 'yes' || service.writes !== 'yes') return false;
    if (!nodes.every(isRunning)) return false;
    const wanted = await nodesOf(this.api.clusterId);
    const attempts = wanted.map(async (node) =>
      (await Client.connect(siteOf(node), false, ANSWER_MS)).close(),
    );
    return (await Promise.allSettled(attempts)).every(({ status }) => status === 'fulfilled');
  }

  /** Returns why the administrator cannot act on this advice yet. */
  private async objection(state: State): Promise<string | undefined> {
    const { nextStep, hosts } = state;
    for (const damage of this.damages)
      if (!hosts.some(({ address }) => address === damage.host) || (await damage.isOver?.()))
        this.damages.delete(damage);
    const named = state.incidents.filter(({ cause }) => LASTING.test(cause)).flatMap((each) => each.hosts);
    if ([...this.damages].some(({ host }) => !named.includes(host)))
      return 'no incident names a damaged host';
    if (nextStep?.kind === 'wait') return 'Deck says to wait';
    if (
      nextStep?.kind === 'task' &&
      nextStep.task !== 'add-host' &&
      !this.isLast(nextStep) &&
      this.damagesFor(nextStep).length === 0
    )
      return 'there is nothing of that kind to repair';
    if (!nextStep && !(await this.isSound(state))) return 'a fault is left, but Deck has no advice';
    return undefined;
  }

  /** Waits until Deck's answers are steady, can be acted on, and agree with real reads and writes. */
  async settle({ toAct } = { toAct: true }): Promise<State> {
    const end = Date.now() + PATIENCE_MS;
    let noted = '';
    for (;;) {
      const before = summaryOf(await this.look());
      const [works] = await Promise.all([
        this.clients.tryEverything(),
        this.api.probe(),
        sleep(LOOK_EVERY_MS),
      ]);
      const state = await this.look();
      const summary = summaryOf(state);
      let doubt = toAct ? await this.objection(state) : undefined;
      if (!agrees(state.service, works, this.isBlind(state)))
        doubt = `the applications see ${JSON.stringify(works)}`;
      const line = doubt ? `${summary}, but ${doubt}` : summary;
      if (line !== noted) this.model.note(`  ${line}`);
      noted = line;
      if (!doubt && summary === before) return state;
      // This task asks for a new check while a node catches up. No replica may need a repair afterwards.
      if (state.nextStep?.kind === 'task' && state.nextStep.task === 'repair-replicas')
        await this.api.checkReplicas();
      if (Date.now() > end) throw new Error(`Deck's answers did not settle: ${line}`);
    }
  }

  private async take(step: NextStep): Promise<void> {
    const damages = this.damagesFor(step).filter(({ mend }) => mend);
    if (step.kind === 'task' && step.task === 'add-host') await this.api.addHost(addresses.at(-1)!);
    else if (step.kind === 'task' && damages.length === 0) {
      if (!step.otherwise) throw new Error('The host never returns, and Deck offers no other step.');
      return this.take(step.otherwise);
    }
    this.model.note(`step: ${nameOf(step)}`);
    this.taken.push(nameOf(step).split(' ')[0]!);
    for (const damage of damages) {
      await damage.mend?.();
      this.damages.delete(damage);
    }
    if (step.kind !== 'operation' && step.kind !== 'run') return;
    const hazards = await (step.kind === 'run' ? this.api[step.action](step.runId) : this.api.operate(step));
    this.model.note(`  succeeded${hazards.length > 0 ? `, with ${hazards.join(' ')} accepted` : ''}`);
    this.accepted.push(...hazards);
    await this.findDataNodes();
  }

  /** Follows the advice until there is none, or Deck gives the cluster up. Returns the last state. */
  async follow(): Promise<State> {
    for (;;) {
      const state = await this.settle();
      const { nextStep } = state;
      if (!nextStep || this.isLast(nextStep)) return state;
      const situation = `${summaryOf(state)} ${state.nodes.map(({ condition }) => condition)} ${this.damages.size}`;
      if (this.met.has(situation) || this.taken.length >= MOST_STEPS)
        throw new Error('The advice goes in circles.');
      this.met.add(situation);
      await this.take(nextStep);
    }
  }
}
