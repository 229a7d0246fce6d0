// @needs hosts=0
// Crosses every reader with each way in which its server functions can differ. A new reader joins through the compatibility check's lists.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { smallFiles } from '@/e2e/simulator/testing/small-cluster';
import { chunkQueries } from '@/lib/cluster/compatibility/queries/chunk-queries';
import { Mask } from '@/lib/cluster/compatibility/queries/mask';
import { nodeQueries } from '@/lib/cluster/compatibility/queries/node-queries';
import { Implausible, type Query, type Samples } from '@/lib/cluster/compatibility/queries/query';
import { isGarbled } from '@/lib/cluster/compatibility/queries/replies';
import { Skipped } from '@/lib/cluster/compatibility/queries/watched-session';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import { functionsIn } from '@/lib/protocols/dolphindb/reply-shape';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { surprisesOf } from '@/lib/testing/surprise-table';
import { dirForFile } from '@/lib/testing/temp-dir';

const host = '127.0.66.1';
const roles = { leader: [8900, 'controller8900'], datanode: [8902, 'dnode1'] } as const;
const sandbox = new Sandbox('3.00.2');
const rulesFile = join(dirForFile('deck-rules-'), 'rules.json');
const differ = (...rules: Rule[]) => writeFileSync(rulesFile, JSON.stringify(rules));
const sessions = {} as Record<keyof typeof roles, DdbSession>;
const samples: Samples = {
  dataNodes: ['dnode1'],
  placements: [{ copies: 1, groups: [[{ alias: 'dnode1' }]] }] as never,
  mask: new Mask(),
};

const signedIn = (port: number) =>
  until(`port ${port} signs in`, async () => {
    const session = await openSession({ host, port });
    await session.login('admin', '123456');
    return session;
  });

beforeAll(async () => {
  vi.stubEnv('SIMULATOR_SURPRISE_FILE', rulesFile);
  const installation = sandbox.install('one', smallFiles(host));
  sandbox.start(installation, 'controller');
  sandbox.start(installation, 'agent');
  sessions.leader = await signedIn(8900);
  await until('the data node starts', () => sessions.leader.call('startDataNode', [['dnode1']]));
  sessions.datanode = await signedIn(8902);
  await until('a table is written', () =>
    sessions.datanode.run(`t = table(1..3 as id, 1..3 as v)
database("dfs://one", VALUE, 1..3).createPartitionedTable(t, "t", "id").append!(t)
submitJob("job", "a job", now)`),
  );
});
afterAll(() => {
  for (const session of Object.values(sessions)) session.close();
  sandbox.destroy();
  vi.unstubAllEnvs();
});

async function read(query: Query, role: keyof typeof roles, given: Samples) {
  const session = sessions[role];
  const spies = [vi.spyOn(session, 'call'), vi.spyOn(session, 'run')];
  const ended: { value?: unknown; error?: Error } = await query.read(session, given, roles[role][1]).then(
    (value) => ({ value }),
    (error) => ({ error }),
  );
  const functions = new Set(
    spies.flatMap(({ mock }) => mock.calls.flatMap(([request]) => functionsIn(request))),
  );
  for (const spy of spies) spy.mockRestore();
  return { ...ended, functions };
}

const isNothing = (value: unknown): boolean =>
  value === 0 ||
  value === false ||
  value === '' ||
  (value as { length?: number })?.length === 0 ||
  (value as { size?: number })?.size === 0;

test.each(Object.entries({ ...nodeQueries, ...chunkQueries }))(
  '%s reads its answer or cannot tell, however a function differs',
  async (_, query) => {
    const wrong: string[] = [];
    for (const role of (['leader', 'datanode'] as const).filter((each) => query.on.includes(each))) {
      differ();
      const sound = await read(query, role, samples);
      expect(sound.error instanceof Skipped ? undefined : sound.error).toBeUndefined();
      for (const fn of sound.functions)
        for (const [kind, rule] of surprisesOf(fn)) {
          differ(rule);
          const { value, error } = await read(query, role, { ...samples });
          const isOwnCheck = error instanceof Skipped || error instanceof Implausible;
          const isRowFault = fn === 'loadTable';
          // An empty reply may well mean that there is nothing.
          const mayBeNothing = kind === 'an empty reply' || capabilityOf(fn)?.fallback !== undefined;
          const problem = error
            ? !cannotTellOf(error) && !isOwnCheck && !isRowFault && `throws ${error.message}`
            : (isGarbled(value) && 'is garbled') ||
              (isNothing(value) && !isNothing(sound.value) && !mayBeNothing && 'reports nothing');
          if (problem) wrong.push(`${fn} with ${kind} on the ${role}: ${problem}`);
        }
    }
    expect(wrong).toEqual([]);
  },
);
