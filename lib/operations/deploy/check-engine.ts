import { z } from 'zod';
import { readOnlyStep, run } from '@/lib/cluster/installations/on-host';
import { hostOf } from '@/lib/cluster/installations/remote';
import { refusalOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { engineCommand, engineFindings, parseEngine } from '@/lib/inventory/hosts/probe/engine';
import type { Action, ActionContext } from '@/lib/runs/action';
import { inOneLine } from '@/lib/runs/log-words';

async function inspect(ctx: ActionContext): Promise<Text> {
  const remote = await hostOf(ctx);
  const facts = parseEngine(await run(remote, engineCommand, 'check the container engine'));
  const findings = engineFindings(facts);
  const against = findings.filter(forbids);
  if (against.length > 0) throw refusalOf(against.map((each) => ({ ...each, host: remote.conn.address })));
  const { engine, compose } = facts;
  const versions = `Docker ${engine?.version}, ${engine?.driver}, Compose ${compose}`;
  return inOneLine([versions, ...findings.map(({ message }) => message)]);
}

/** Checks whether containers can run on a host. Changes nothing, is never skipped, and also fails a dry run. */
export const checkEngine: Action<object> = {
  name: 'check-engine',
  impact: 'disruptive',
  args: z.object({}),
  describe: () => ({
    commands: ['docker info', 'docker compose version', 'ls /etc/localtime /etc/machine-id'],
  }),
  ...readOnlyStep(inspect),
};
