// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import * as drift from '@/lib/cluster/revisions/drift';
import * as views from '@/lib/cluster/revisions/view';
import { addEntry } from '@/lib/core/config/edit';
import { sha256 } from '@/lib/core/hashes/sha256';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { hosts } from '@/lib/testing/hosts';
import { localCluster } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { adoptDrift } from './adopt-drift';
import { restoreDrift } from './restore-drift';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const spec = defaultHaSpec(hosts(1), { controllers: 1, ha: false });
const edits = {
  nothing: {},
  'a parameter': { 'cluster.cfg': (text) => `${text}maxPubConnections=77\n` },
  'a node on another host': {
    'cluster.nodes': (text) => addEntry('cluster.nodes', text, '10.0.0.99:8804:datanode9', 'datanode'),
  },
};

async function drifted(edit: keyof typeof edits) {
  const { id: clusterId } = await localCluster(spec);
  const documents = documentsOfSpec(spec).map((document) => {
    const text = edits[edit][document.key]?.(document.text) ?? document.text;
    return { ...document, text, source: 'file', hash: sha256(text) };
  });
  const changed = documents.filter(({ key }) => key in edits[edit]);
  vi.spyOn(views, 'configView').mockResolvedValue({ documents, overrides: [] });
  vi.spyOn(drift, 'checkDrift').mockResolvedValue({ items: changed, problems: [] });
  return { clusterId, shown: changed.map(({ key, hash }) => ({ key, hash })) };
}

test.each([
  ['a parameter', 'as reviewed', 'done'],
  ['a parameter', 'changed since the review', 'CONFIG-DRIFT-MOVED'],
  ['nothing', 'as reviewed', 'CONFIG-NO-DRIFT'],
  ['a node on another host', 'as reviewed', 'CONFIG-DRIFT-HOST'],
])('adopting files that add %s, %s, ends with %s', async (edit, state, code) => {
  const { clusterId, shown } = await drifted(edit);
  if (state !== 'as reviewed') shown[0].hash = sha256('earlier');
  expect(await outcome(adoptDrift({ clusterId, note: '', shown }, anna))).toBe(code);
  expect(await db().configRevision.count({ where: { clusterId } })).toBe(code === 'done' ? 2 : 1);
});

test.each([
  ['a parameter', 'done'],
  ['nothing', 'CONFIG-NO-DRIFT'],
  ['a node on another host', 'CONFIG-DRIFT-NODES'],
])('restoring files that add %s ends with %s', async (edit, code) => {
  expect(await outcome(restoreDrift(await drifted(edit), 'en'))).toBe(code);
});
