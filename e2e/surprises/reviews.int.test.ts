// @needs hosts=1 version=3.00.2
// Crosses the reviews of the main path with each way in which a function can differ. The functions come from the simulator's trace.

import { beforeAll, expect, test } from 'vitest';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { findingOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { configure } from '@/lib/operations/configure/operation';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import { changeOf, id, view, withDeployed } from '@/lib/testing/configured';
import { createTable } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { surprisesOf } from '@/lib/testing/surprise-table';
import { surprise } from '@/lib/testing/surprises';
import { giveProgram } from '@/lib/testing/world';

const TRACE = '/run/simulator-trace';
let reviewAll: () => Promise<Finding[][]>;

withDeployed(sandboxSpec({ controllers: 1, dataNodes: 1 }));
beforeAll(async () => {
  startPortVerifier();
  await giveProgram(id);
  await createTable('dfs://kept');
  buildPackage('3.00.3');
  const { id: packageId, fileName, version, sha256 = null } = packageOf('3.00.3');
  await db().package.create({
    data: { id: packageId, fileName, version, source: 'upload', sha256, createdBy: 'anna' },
  });
  const change = changeOf(await view(), 'cluster.cfg', 'workerNum', '3', { restart: 'rolling' });
  const reviews = [
    () => review(operate('restart'), { clusterId: id, aliases: ['datanode1'] }),
    () => review(configure, change),
    () => review(upgrade, { clusterId: id, packageId, method: 'own' }),
  ];
  reviewAll = () =>
    Promise.all(
      reviews.map((each) =>
        each().then(
          ({ findings }) => findings,
          (error) => [findingOf(error)],
        ),
      ),
    );
});

const quotes = ({ message, seen, why }: Finding, fn: string): boolean =>
  [message.en, seen, why?.en].join().includes(fn);

test('a function that differs blocks a review only with its own name, and asks only with it', async () => {
  await everywhere(`install -m 666 /dev/null ${TRACE}`);
  const sound = await reviewAll();
  expect(sound.flat().filter(forbids)).toEqual([]);
  const lines = (await everywhere(`cat ${TRACE}; rm ${TRACE}`)).join('\n').trim().split('\n');
  const called = new Set(lines.map((line) => JSON.parse(line)[3]).filter(capabilityOf));
  // A rejected sign-in is a "no".
  called.delete('login');
  expect([...called]).toEqual(expect.arrayContaining(['getClusterChunksStatus', 'getRecentJobs', 'version']));
  const wrong: string[] = [];
  for (const fn of called)
    for (const [kind, rule] of surprisesOf(fn)) {
      await surprise([rule]);
      for (const [at, findings] of (await reviewAll()).entries()) {
        const isNew = ({ rule }: Finding) => !sound[at]?.some((each) => each.rule === rule);
        const obstacles = findings.filter((each) => isNew(each) && (forbids(each) || each.accept));
        const isExplained = findings.some((each) => quotes(each, fn));
        if (obstacles.length > 0 && !isExplained)
          wrong.push(`${fn} with ${kind}: ${obstacles.map(({ rule, message }) => `${rule} ${message.en}`)}`);
        else if (obstacles.some(forbids))
          wrong.push(
            `${fn} with ${kind} is a dead end: ${obstacles.filter(forbids).map(({ rule }) => rule)}`,
          );
      }
    }
  expect(wrong).toEqual([]);
});
