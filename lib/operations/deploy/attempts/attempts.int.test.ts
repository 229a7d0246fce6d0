// @needs hosts=2

import { expect, onTestFinished, test } from 'vitest';
import { DeckEvaluator } from '@/lib/alerts/deck-evaluator';
import { getCluster } from '@/lib/cluster/records/queries';
import { tokenOf } from '@/lib/core/findings/consent';
import { isHazard } from '@/lib/core/findings/finding';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { finalizeDestroy } from '@/lib/operations/destroy/finalize';
import { destroy } from '@/lib/operations/destroy/operation';
import { begin, dryRun, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { resumeRun } from '@/lib/runs/resume';
import { succeed } from '@/lib/testing/container-cluster';
import {
  ask,
  type Choices,
  correct,
  deployOnce,
  deployUntil,
  draftOf,
  expectRunning,
  PASSWORD,
  processCount,
  withEmptyHosts,
} from '@/lib/testing/corrections';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { admin, withWorld } from '@/lib/testing/world';
import { deploy } from '../operation';
import { doneWizardSteps } from '../step-state';
import { updateDraft } from '../update-draft';
import { checkOpenDrafts } from './public-password';

withWorld();
withEmptyHosts();

const single: Choices = { layout: 'standalone', hosts: [0] };
const site = `${addresses[0]}:8800`;
const CREATE =
  't = table(1..3 as k)\ndatabase("dfs://mine", VALUE, 1..3).createPartitionedTable(t, "t", "k").append!(t)\n1';
const cutOff = async (host: number): Promise<() => Promise<unknown>> => {
  const where = { address: addresses[host] };
  const mend = () => db().host.updateMany({ where, data: { port: 22 } });
  onTestFinished(async () => void (await mend()));
  await db().host.updateMany({ where, data: { port: 2 } });
  return mend;
};
const watchAlerts = () => {
  const evaluator = new DeckEvaluator();
  return async () => {
    await checkOpenDrafts();
    await evaluator.evaluate();
    return db().alert.findMany({ where: { rule: 'deployment-open', clearedAt: null } });
  };
};
const START =
  'systemctl start $(basename /etc/systemd/system/ddb*.service); until ss -ltn | grep -q :8800; do sleep 0.1; done';
const STOP = 'systemctl stop $(basename /etc/systemd/system/ddb*.service)';

test('a cancelled run stops its server, and resumes with the password that it began with', async () => {
  const id = await draftOf(single);
  const run = await deployUntil(id, 'set-password', 'is cancelled');
  expect([run.error, await processCount()]).toMatchObject([{ code: 'DEPLOY-NODES-STOPPED' }, 0]);
  const { shown } = await review(deploy, { clusterId: id, until: 'start', proposed: true });
  expect(shown?.password).toBe('earlier');
  expect(await doneWizardSteps(id)).toContain('configuration');
  await resumeRun({ runId: run.id, actor: admin });
  expect(await ended(run.id)).toMatchObject({ status: 'succeeded' });
  await expectRunning(id);
});

test('an unchanged draft keeps its nodes, and gets the password of the last request', async () => {
  const id = await draftOf(single);
  await deployUntil(id, 'verify-cluster', 'fails');
  await ask(site, PASSWORD, CREATE);
  expect(await deployOnce(id, 'Second-pass-2')).toMatchObject({ status: 'succeeded' });
  await expectRunning(id, 'Second-pass-2');
  expect(await ask(site, 'Second-pass-2', 'existsDatabase("dfs://mine")')).toBe(true);
});

test('a request without a password does not leave the public one', async () => {
  expect(await deployOnce(await draftOf(single), null)).toMatchObject({ status: 'succeeded' });
  await expect(ask(site, '123456')).rejects.toThrow();
});

test('a table is a hazard for an administrator, and only the attempt’s own files move', async () => {
  const id = await draftOf(single);
  const failed = await deployUntil(id, 'verify-cluster', 'fails');
  await ask(site, PASSWORD, CREATE);
  await onHost(0, 'touch /opt/dolphindb/server/mine.dos /srv/corrected/single/notes');
  await correct(id, { ...single, basePort: 8848 });
  await expect(resumeRun({ runId: failed.id, actor: admin })).rejects.toMatchObject({
    code: 'DEPLOY-DRAFT-EDITED',
  });
  await expect(deployOnce(id)).rejects.toMatchObject({ code: 'DEPLOY-HAS-TABLES' });

  const input = { clusterId: id, until: 'start' as const };
  const { findings, summary } = await review(deploy, input);
  expect(summary?.impact).toBe('some');
  expect(findings.find(({ rule }) => rule === 'DEPLOY-AFRESH')?.seen).toContain(
    '/srv/corrected/single/.deck-',
  );
  const { steps } = (await dryRun(deploy, input)).dryRun;
  const later = steps.slice(steps.findIndex(({ stageKey }) => stageKey === 'check'));
  expect(later.filter(({ state }) => state === 'done' || state === 'refused')).toEqual([]);
  const hazards = findings.filter(isHazard);
  expect(hazards).toMatchObject([{ seen: 'dfs://mine' }]);
  const consent = { accepted: hazards.map(tokenOf), routine: true };
  await expect(begin(deploy, input, consent, { ...admin, role: 'operator' })).rejects.toMatchObject({
    code: 'AUTH-FORBIDDEN',
  });
  expect(await ended(await begin(deploy, input, consent, admin))).toMatchObject({ status: 'succeeded' });
  await expectRunning(id);
  await onHost(
    0,
    'ls /opt/dolphindb/server/mine.dos /srv/corrected/single/notes /srv/corrected/single/.deck-destroyed-*/CHUNKS/mine',
  );
});

test('a host that cannot be reached raises an alert, and can be replaced', async () => {
  const id = await draftOf(single);
  await deployUntil(id, 'set-password', 'fails');
  // As if Deck had been killed before it could stop the server.
  await db().runObservation.deleteMany({ where: { name: 'nodes-stopped' } });
  const alerts = watchAlerts();
  const mend = await cutOff(0);
  expect(await alerts()).toMatchObject([{ severity: 'critical', subject: 'corrected' }]);

  await correct(id, { ...single, hosts: [1] });
  const { findings } = await review(deploy, { clusterId: id, until: 'start' });
  expect(findings.filter(isHazard)).toMatchObject([{ rule: 'DEPLOY-HOST-LEFT', host: addresses[0] }]);
  await mend();
  expect(await alerts()).toEqual([]);
  // A start that was cut short can finish after Deck has looked.
  await onHost(0, START);
  expect(await alerts()).toHaveLength(1);
  await onHost(0, STOP);
  expect(await alerts()).toEqual([]);

  await onHost(0, START);
  expect(await alerts()).toHaveLength(1);
  await cutOff(0);
  await succeed(deploy, { clusterId: id, until: 'start', password: PASSWORD });
  expect(await alerts()).toHaveLength(1);
  await mend();
  expect(await alerts()).toEqual([]);
  await expectRunning(id);
});

test('the alert outlasts an attempt to remove the draft, and a Destroy that skips the host', async () => {
  const id = await draftOf(single);
  await deployUntil(id, 'set-password', 'fails');
  await onHost(0, START);
  const alerts = watchAlerts();
  expect(await alerts()).toHaveLength(1);
  await expect(deleteCluster({ id, typed: 'corrected' }, admin)).rejects.toMatchObject({
    code: 'DEPLOY-NODES-OPEN',
  });
  const mend = await cutOff(0);
  await succeed(destroy, { clusterId: id, skipHosts: [addresses[0]] });
  expect(await alerts()).toHaveLength(1);
  await mend();
  expect(await alerts()).toHaveLength(1);
  await onHost(0, STOP);
  expect(await alerts()).toEqual([]);
});

test('Destroy works from the record, whatever the draft says by then', async () => {
  const right: Choices = { layout: 'one controller', hosts: [0] };
  const id = await draftOf({ ...right, dir: '/otp/first' });
  await deployUntil(id, 'write-config', 'fails');
  await correct(id, { ...right, dir: '/otp/dolphindb' });
  await deployUntil(id, 'verify-cluster', 'fails');
  await correct(id, { ...single, hosts: [1] });
  const { revision, spec } = await getCluster(id);
  const nodes = spec.nodes.map((node) => ({
    ...node,
    settings: { ...node.settings, preloadModules: 'plugins::nope' },
  }));
  await updateDraft({ id, revision, spec: { ...spec, nodes } }, admin);
  await succeed(destroy, { clusterId: id });
  expect(await processCount()).toBe(0);
  await succeed(finalizeDestroy, { clusterId: id });
  expect(await onHost(0, 'find /otp /srv/corrected/*/* /etc/systemd/system/ddb* 2>/dev/null; true')).toBe('');
});
