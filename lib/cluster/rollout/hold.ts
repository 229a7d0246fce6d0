import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { CHECK_MS, type CheckContext, hostOf, querying } from '@/lib/cluster/installations/remote';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import type { Action, ActionContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { HoldArgs } from './args';

export async function hasHold(ctx: CheckContext, dir: string): Promise<boolean> {
  const file = quote(holdPath(dir));
  const command = `${requireVisible(file)}; [ ! -e ${file} ] || echo held`;
  return (await ctx.conn.exec(command, querying(ctx, `check ${holdPath(dir)}`))).stdout.includes('held');
}

async function run(ctx: ActionContext, command: string): Promise<void> {
  const { conn } = await hostOf(ctx);
  await conn.exec(command, { timeoutMs: CHECK_MS, signal: ctx.signal, label: command });
}

const holdCommand = (dir: string) =>
  `mkdir -p ${quote(ownPathsOf(dir).staging)} && : > ${quote(holdPath(dir))}`;
/** Returns the command that lets an installation's services start its nodes again. */
export const releaseCommand = (dir: string) => `rm -f ${quote(holdPath(dir))}`;

/**
 * Keeps an installation's services from starting its nodes. Running nodes are left alone. Newer systemd skips a unit's
 * conditions when it restarts a crashed process, so the unit's guard script checks the file too.
 */
export const holdServices: Action<HoldArgs> = {
  name: 'hold-services',
  impact: 'disruptive',
  isRepeatable: true,
  args: HoldArgs,
  effects: () => ({ holds: true }),
  needs: ({ dir }) => [{ writable: [ownPathsOf(dir).staging] }],
  describe: ({ dir }) => ({
    commands: [`${holdCommand(dir)}   # the units have ConditionPathExists=! of it`],
  }),
  check: async (ctx, { dir }) => ((await hasHold(await hostOf(ctx), dir)) ? 'done' : 'needed'),
  apply: (ctx, { dir }) => run(ctx, holdCommand(dir)),
};

/** Lets the services of an installation start its nodes again. */
export const releaseServices: Action<HoldArgs> = {
  name: 'release-services',
  impact: 'routine',
  args: HoldArgs,
  describe: ({ dir }) => ({ commands: [releaseCommand(dir)] }),
  check: async (ctx, { dir }) => ((await hasHold(await hostOf(ctx), dir)) ? 'needed' : 'done'),
  apply: (ctx, { dir }) => run(ctx, releaseCommand(dir)),
};

/** Returns the steps that undo the holds among these steps. */
export const releasesOf = (steps: PlanStep[]): PlanStep[] =>
  steps
    .filter(({ action }) => action === holdServices.name)
    .map((step) => ({
      ...step,
      action: releaseServices.name,
      title: { en: 'Let the services start again', zh: '允许服务再次启动' },
    }));
