// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import * as guard from '@/lib/cluster/installations/launch/guard';
import * as launches from '@/lib/cluster/installations/launch/records';
import * as watchdogs from '@/lib/cluster/installations/launch/watchdogs';
import * as shutdowns from '@/lib/cluster/installations/process/systemd-shutdown';
import { AppError } from '@/lib/core/errors/errors';
import { registerOperations } from '@/lib/registry/register';
import { planStop } from '@/lib/testing/case';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { setRestartPolicy } from './containers';
import { disableUnit, installUnit } from './units';

registerOperations();
afterEach(() => void vi.restoreAllMocks());

const args = { node: nodeArgs('agent1', 'agent'), unit: 'deck-test.service', content: '[Service]\n' };

/** Returns a context whose commands and writes do not run. Commands that contain `failing` fail. */
function recording({ failing = '', file = 'enabled', found = undefined }) {
  const ctx = localContext();
  const stdout = `LoadState=loaded\nActiveState=active\nUnitFileState=${file}\n`;
  ctx.conn.exec = async (command) => ({
    exitCode: failing && command.includes(failing) ? 1 : 0,
    stdout,
    stderr: '',
  });
  ctx.conn.writeFile = vi.fn();
  vi.spyOn(launches, 'inspectNode').mockResolvedValue(found);
  vi.spyOn(launches, 'templateFor').mockResolvedValue(undefined);
  vi.spyOn(watchdogs, 'jobsOf').mockResolvedValue([]);
  vi.spyOn(guard, 'installGuard').mockResolvedValue();
  return ctx;
}

test.each([
  ['nothing is wrong', 'done', {}],
  ['the host has no systemd', 'SYSTEMD-MISSING', { failing: '/run/systemd/system' }],
  ['the login has no sudo', 'SYSTEMD-NEEDS-ROOT', { refusal: 'SSH-NO-SUDO' }],
  ['the shutdown service does not start', 'SYSTEMD-STATE', { state: 'missing' }],
])('if %s, installing a unit ends with %s', async (_, code, { failing, refusal, state = 'ready' }) => {
  const ctx = recording({ failing });
  if (refusal)
    ctx.conn.writeFile.mockRejectedValue(new AppError(refusal, { en: 'No sudo.', zh: '无 sudo。' }));
  vi.spyOn(shutdowns, 'parseShutdown').mockReturnValue(state);
  expect(await outcome(installUnit.apply(ctx, { ...args, shutdown: { content: '', script: '' } }))).toBe(
    code,
  );
});

test.each([
  ['', 'done'],
  ['docker compose', 'CONTAINER-COMPOSE'],
])('if the command "%s" fails, setting the restart policy ends with %s', async (failing, code) => {
  const policy = { project: '/srv/ddb', service: 'agent', policy: 'unless-stopped' };
  expect(await outcome(setRestartPolicy.apply(recording({ failing }), policy))).toBe(code);
});

const supervised = { supervision: {} };

test.each([
  ['installing', 'nothing else', installUnit, undefined, []],
  ['installing', 'supervisord', installUnit, supervised, ['SERVICES-OTHER-LAUNCHER read']],
  ['disabling', 'nothing else', disableUnit, undefined, []],
  ['disabling', 'supervisord', disableUnit, supervised, ['SERVICES-STILL-STARTED read']],
])('the review of %s the unit of a node that %s starts', async (_, _starter, action, found, expected) => {
  const ctx = { ...recording({ found, file: 'disabled' }), plan: planStop(knownCluster()) };
  const findings = await action.preflight(ctx, args);
  expect(findings.map(({ rule, accept }) => `${rule} ${accept}`)).toEqual(expected);
});
