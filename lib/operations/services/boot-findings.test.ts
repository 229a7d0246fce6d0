import { expect, test } from 'vitest';
import { bootFindings } from './boot-findings';

const own = { kind: 'own', unit: 'a.service', file: 'enabled', differs: false };
const container = { kind: 'container', policy: 'unless-stopped', engine: 'enabled' };
const remedies = (starter, systemd = true) =>
  bootFindings({ alias: 'a', address: 'h' }, starter, systemd).map(({ remedy }) => remedy.en);

test.each([own, container, { kind: 'boot-job' }, { kind: 'other', name: 'b.service', file: 'enabled' }])(
  'a node under %j comes back',
  (starter) => expect(remedies(starter)).toEqual([]),
);

test.each([
  [{ ...own, file: 'not-installed' }, 'install the systemd services'],
  [{ ...own, file: 'disabled' }, 'systemctl enable a.service'],
  [{ ...own, file: 'enabled-runtime' }, 'systemctl enable a.service'],
  [{ ...own, differs: true }, 'install the services again'],
  [{ kind: 'other', name: 'b.service', file: 'masked' }, 'systemctl unmask b.service'],
  [{ kind: 'other', name: 'supervisord', file: '' }, 'Check that on the host'],
  [{ ...container, policy: 'on-failure' }, 'docker update'],
  [{ ...container, engine: '' }, 'Check that on the host'],
  [{ ...container, engine: 'disabled' }, 'systemctl enable docker.service'],
])('a node under %j needs: %s', (starter, remedy) => {
  expect(remedies(starter)).toEqual([expect.stringContaining(remedy)]);
});

test('a host without systemd is not told to install a service', () => {
  expect(remedies({ ...own, file: 'not-installed' }, false)).toEqual([expect.stringContaining('@reboot')]);
});
