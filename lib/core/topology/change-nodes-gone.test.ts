import { describe, expect, it } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { hosts } from '@/lib/testing/hosts';
import { goneFindings } from './change-nodes-gone';
import { defaultHaSpec } from './defaults';

const ha = defaultHaSpec(hosts(3));
const dead = '10.0.0.82';
const nodeChange = { hosts: [], add: [], remove: ['agent3', 'datanode3', 'computenode3'] };
const rules = (facts: Partial<Parameters<typeof goneFindings>[2]>, spec = ha, remove = nodeChange.remove) =>
  goneFindings(spec, { ...nodeChange, remove }, { silent: [dead], online: [], ...facts }).map(
    (finding) => `${finding.rule} ${forbids(finding) ? 'forbids' : finding.accept}`,
  );

describe('nodes on an unreachable host', () => {
  it('can be removed only if the user confirms that the host is permanently gone', () => {
    expect(rules({})).toEqual(['SETUP-HOST-GONE read']);
    expect(rules({ silent: [] })).toEqual([]);
  });

  it('cannot be removed while the leader reports one of them online', () => {
    expect(rules({ online: ['agent3', 'datanode1'] })).toEqual(['SETUP-HOST-LIVES forbids']);
  });

  it('cannot be removed while there is no leader to confirm that they are down', () => {
    expect(rules({ online: undefined })).toEqual(['SETUP-HOST-UNSEEN forbids']);
  });

  it('must all be removed if the change requires a full cluster restart', () => {
    const five = defaultHaSpec(hosts(5), { controllers: 5 });
    const controllers = ['controller4', 'controller5'];
    const silent = ['10.0.0.84'];
    expect(rules({ silent }, five, controllers)).toEqual(['SETUP-HOST-NEEDED forbids']);
    const all = [...controllers, 'agent5', 'datanode5', 'computenode5'];
    expect(rules({ silent }, five, all)).toEqual(['SETUP-HOST-GONE read']);
  });
});
