import { describe, expect, test } from 'vitest';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import type { ConfigDocument } from '@/lib/core/config/document';
import { addEntry, removeEntry, setEntry } from '@/lib/core/config/edit';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { hosts } from '@/lib/testing/hosts';
import { adoptRefusal, noDrift, restoreRefusal } from './drift-refusals';

const spec = defaultHaSpec(hosts(3));
const stored = documentsOfSpec(spec);
const list = (edit: (text: string) => string): ConfigDocument[] =>
  stored.map((document) =>
    document.key === 'cluster.nodes' ? { ...document, text: edit(document.text) } : document,
  );
const added = (site: string) => list((text) => addEntry('cluster.nodes', text, site, 'datanode'));
const known = '10.0.0.80:8804:datanode4';
const elsewhere = '10.0.0.99:8804:datanode4';
const removed = list((text) => removeEntry('cluster.nodes', text, '10.0.0.80:8802:datanode1'));
const otherRole = list((text) => setEntry('cluster.nodes', text, '10.0.0.80:8802:datanode1', 'computenode'));

test('a file that could not be read is not reported as having no drift', () => {
  const problem = { en: 'Somebody else answers there.', zh: '该地址由其他集群应答。' };
  const file = { key: 'controller.cfg:controller1', source: 'file' } as const;
  expect(noDrift([file]).code).toBe('CONFIG-NO-DRIFT');
  const unread = { key: 'cluster.cfg', source: 'stored', problem } as const;
  expect(noDrift([file, unread], [file.key]).code).toBe('CONFIG-NO-DRIFT');
  expect(noDrift([file, unread])).toMatchObject({
    code: 'CONFIG-DRIFT-UNREAD',
    text: { en: expect.stringMatching(/^Deck cannot read cluster\.cfg,.* Somebody else answers there\.$/) },
  });
});

describe('restoring the stored config files', () => {
  test.each([
    ['has a node more', added(known)],
    ['has a node less', removed],
    ['has a node of another role', otherRole],
  ])('is rejected when the cluster’s node list %s, and points to Scaling', (_, present) => {
    expect(restoreRefusal(spec, stored, present)).toMatchObject({
      code: 'CONFIG-DRIFT-NODES',
      detail: { remedy: { en: expect.stringMatching(/Click “Adopt”.*Maintenance → Scaling/) } },
    });
  });

  test('points to the tool that made the change when the node is on a host that cannot be adopted', () => {
    expect(restoreRefusal(spec, stored, added(elsewhere))).toMatchObject({
      code: 'CONFIG-DRIFT-NODES',
      detail: {
        seen: `${elsewhere},datanode`,
        remedy: { en: expect.stringContaining('remove them with that tool') },
      },
    });
  });

  test.each([
    ['the order of the list', list((text) => text.trimEnd().split('\n').reverse().join('\n'))],
    ['comments in the list', list((text) => `# by hand\n${text}`)],
    ['a list without any row', list(() => 'localSite,mode\n')],
    ['other documents', stored.filter(({ key }) => key !== 'cluster.nodes')],
  ])('is allowed when it overwrites %s', (_, present) => {
    expect(restoreRefusal(spec, stored, present)).toBeUndefined();
  });
});

describe('adopting the cluster’s config files', () => {
  test('is rejected when the node list has a node on a host outside the cluster', () => {
    expect(adoptRefusal(spec, stored, added(elsewhere))).toMatchObject({
      code: 'CONFIG-DRIFT-HOST',
      text: { en: expect.stringContaining('10.0.0.99'), zh: expect.stringContaining('10.0.0.99') },
      detail: { seen: `${elsewhere},datanode` },
    });
  });

  test('is rejected when the node list cannot be parsed', () => {
    const broken = added('10.0.0.80:8804:data node');
    expect(adoptRefusal(spec, stored, broken)).toMatchObject({ code: 'CONFIG-DRIFT-UNREADABLE' });
  });

  test.each([
    ['a node more on a host of the cluster', added(known)],
    ['a node less', removed],
    ['the same', stored],
  ])('is allowed with %s', (_, after) => {
    expect(adoptRefusal(spec, stored, after)).toBeUndefined();
  });

  test('is allowed for other files when a node on an outside host was already adopted', () => {
    const before = added(elsewhere);
    const after = before.map((each) =>
      each.key === 'cluster.cfg' ? { ...each, text: `${each.text}workerNum=7\n` } : each,
    );
    expect(adoptRefusal(spec, before, after)).toBeUndefined();
  });
});
