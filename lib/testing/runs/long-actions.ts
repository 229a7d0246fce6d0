import { z } from 'zod';
import type { Action, Effects } from '@/lib/runs/action';
import { registerAction } from '@/lib/runs/registry';
import type { FakeWorld } from './plans';

type Traits = Partial<Pick<Action<unknown>, 'pausableAfterMs' | 'expires' | 'isRepeatable' | 'impact'>>;

const TRAITS: Record<string, Traits> = {
  once: {},
  copy: { pausableAfterMs: 0, expires: true },
  repeatable: { isRepeatable: true },
  starting: { impact: 'routine' },
};

/** Registers actions that always apply, and whose arguments are their effects. */
export function registerLongActions(world: FakeWorld): void {
  for (const [name, traits] of Object.entries(TRAITS))
    registerAction({
      name,
      impact: 'disruptive',
      ...traits,
      args: z.custom<Effects>(),
      effects: (args) => args as Effects,
      describe: () => ({ commands: [] }),
      async apply(ctx) {
        await world.behaviours.get(ctx.step.key)?.(ctx);
        world.effects.push(ctx.step.key);
      },
    });
}

/** The steps of a long run: a copy, then a restart of each of these nodes. */
export const longSteps = (
  ...aliases: string[]
): { key: string; action: string; args: Record<string, unknown> }[] => [
  { key: 'copy', action: 'copy', args: {} },
  ...aliases.flatMap((alias) => [
    { key: `stop ${alias}`, action: 'once', args: { stops: [alias] } },
    { key: `start ${alias}`, action: 'starting', args: { starts: [alias] } },
  ]),
];
