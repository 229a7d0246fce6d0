import { z } from 'zod';
import { obstaclesTo } from '@/lib/change-control/obstacles';
import { joinTexts, type Text } from '@/lib/core/text';
import type { Kind } from '@/lib/registry/kinds';
import { refusalsOf } from '@/lib/state/allowed';
import type { StepAction } from '@/lib/state/answers';
import { leaderRefusals } from '@/lib/state/refusals/faults';
import type { ClusterState, OperationRequest } from '@/lib/state/types';
import { Text as TextSchema } from '../schemas';
import { commandOf } from '../step-command';

export const OpenItem = z.object({
  cluster: z.string().describe('The name of the cluster.'),
  kind: z.string().describe('Such as `run`, `request`, `upgrade` or `restart`.'),
  message: TextSchema,
  commands: z.array(z.object({ label: TextSchema, command: z.string() })).describe('The ways to close it.'),
});
export type OpenItem = z.infer<typeof OpenItem>;
export interface Way {
  label: Text;
  command: string;
  /** What it starts or resumes, which a freeze may forbid. */
  step?: StepAction;
}

/** A run, or a change request that has not become one. */
export interface Cause {
  id: string;
  kind?: string;
}

export interface Found extends Pick<OpenItem, 'kind' | 'message'> {
  commands: Way[];
  isLeftBy?: (cause: Cause) => boolean;
}

export const leftById =
  (id: string): Found['isLeftBy'] =>
  (cause) =>
    cause.id === id;

export const leftByKind =
  (...kinds: Kind[]): Found['isLeftBy'] =>
  (cause) =>
    kinds.some((kind) => kind === cause.kind);

export interface ClusterWithState {
  id: string;
  name: string;
  state: ClusterState;
}

/** Lists one kind of unfinished work. It contacts no host. */
export type Source = (cluster: ClusterWithState) => Promise<Found[]>;

export const stepWay = (label: Text, cluster: string, step: StepAction): Way[] => {
  const command = commandOf(step, cluster);
  return command ? [{ label, command, step }] : [];
};

/** These make a rollback or revert impossible, so Deck advises them only while the cluster works. */
const FINAL = ['upgrade-finalize', 'move-finalize', 'move-directory-finalize'];

/** Returns the command for an operation, or nothing while Deck would refuse it. */
export function runWay(label: Text, { name, state }: ClusterWithState, request: OperationRequest): Way[] {
  const { operation, input } = request;
  if ([...refusalsOf(state, request), ...leaderRefusals(state, FINAL.includes(operation))].length > 0)
    return [];
  const warned =
    operation === 'upgrade-rollback'
      ? { en: `${label.en} (stops the whole cluster)`, zh: `${label.zh}（会停止整个集群）` }
      : label;
  // The API finds the open upgrade itself.
  return stepWay(warned, name, { kind: 'operation', operation, input: { ...input, upgradeId: undefined } });
}

/** Returns an item as the API shows it. A freeze takes the place of the commands that it forbids. */
export async function published(
  { id, name }: ClusterWithState,
  { kind, message, commands }: Found,
): Promise<OpenItem> {
  const allowed: OpenItem['commands'] = [];
  let frozen: Text | undefined;
  for (const { label, command, step } of commands) {
    const freeze = step && (await obstaclesTo(step, id)).find((each) => each.kind === 'freeze');
    if (freeze) frozen = freeze.message;
    else allowed.push({ label, command });
  }
  return { cluster: name, kind, message: frozen ? joinTexts(message, frozen) : message, commands: allowed };
}

export const requestFor = (operation: Kind, input: OperationRequest['input'] = {}): OperationRequest => ({
  operation,
  input,
});
