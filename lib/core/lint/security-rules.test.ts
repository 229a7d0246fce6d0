import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { renderFiles } from '@/lib/core/topology/render';
import { hosts } from '@/lib/testing/hosts';
import { lintCluster } from './lint';

/** Two controllers require a login, and the third has these lines. */
function differences(third: string) {
  const files = renderFiles(defaultHaSpec(hosts(3)));
  for (const [at, lines] of ['enableClientAuth=true', 'enableClientAuth=true', third].entries()) {
    files[`P${at + 1}/controller.cfg`] += `enableHTTPS=true\n${lines}\n`;
    files[`P${at + 1}/agent.cfg`] += 'enableHTTPS=1\n';
  }
  return lintCluster({ files, now: new Date() })
    .filter(({ rule }) => rule === 'V-SEC-01')
    .map(({ message }) => message.en.split(': ')[1]);
}

test('another spelling, a written default and HTTPS from the agent are no difference', () => {
  expect(differences('enableClientAuth=1\npasswordMinLength=6')).toEqual([]);
});

test('a difference names the nodes, and shows no secret', () => {
  expect(differences('metricsToken=hunter2')).toEqual([
    'true on controller1, controller2; false on controller3',
    'not set on controller1, controller2; *** on controller3',
  ]);
});
