import { describe, expect, it } from 'vitest';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import type { ConfigDocument } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import { hosts } from '@/lib/testing/hosts';
import { changedSpec, type NodeChange } from './change-nodes';
import { suggestHostNodes, suggestNode } from './change-nodes-defaults';
import { changedDocuments } from './change-nodes-files';
import { otherNodes, planNodesRestore } from './change-nodes-restore';
import { defaultHaSpec } from './defaults';
import type { ClusterSpec } from './spec';

const ha = defaultHaSpec(hosts(3));
const first = documentsOfSpec(ha);
const nothing: NodeChange = { hosts: [], add: [], remove: [] };
const far = '10.0.0.90';

const edited = (documents: ConfigDocument[], key: string, name: string, value: string): ConfigDocument[] =>
  documents.map((document) =>
    document.key === key
      ? { ...document, text: setEntry(document.kind, document.text, name, value) }
      : document,
  );
const textOf = (documents: ConfigDocument[], key: string) =>
  documents.find((document) => document.key === key)?.text ?? '';

/** The cluster after a change. */
function made(spec: ClusterSpec, documents: ConfigDocument[], nodeChange: Partial<NodeChange>) {
  const all = { ...nothing, ...nodeChange };
  return { spec: changedSpec(spec, all), documents: changedDocuments(documents, spec, all) };
}

const grown = made(ha, first, { add: [suggestNode(ha, 'datanode', '10.0.0.80')] });
const sides = (
  earlier: ConfigDocument[],
  { spec, documents }: typeof grown,
  inventory: string[] = [far],
) => ({ earlier, present: documents, spec, inventory });

describe('reverting to the nodes of an earlier revision', () => {
  it('removes nodes added since then, and restores cluster.nodes byte for byte', () => {
    const { nodeChange, left } = planNodesRestore(sides(first, grown));
    expect(nodeChange).toEqual({ hosts: [], add: [], remove: ['datanode4'] });
    expect(left).toEqual([]);
    const back = made(grown.spec, grown.documents, nodeChange);
    expect(textOf(back.documents, 'cluster.nodes')).toBe(textOf(first, 'cluster.nodes'));
    expect(back.spec).toEqual(ha);
  });

  it('re-adds nodes removed since then, with their old address and their cluster.cfg lines', () => {
    const before = edited(first, 'cluster.cfg', 'datanode3.volumes', '/data/three');
    const lines = [...ha.nodeSettings, { qualifier: 'datanode3', name: 'volumes', value: '/data/three' }];
    const shrunk = made({ ...ha, nodeSettings: lines }, before, { remove: ['datanode3'] });
    expect(textOf(shrunk.documents, 'cluster.cfg')).not.toContain('/data/three');
    const { nodeChange, left } = planNodesRestore(sides(before, shrunk));
    expect(nodeChange.remove).toEqual([]);
    expect(nodeChange.add).toEqual([ha.nodes.find(({ alias }) => alias === 'datanode3')]);
    expect(left).toEqual([]);
    const back = made(shrunk.spec, shrunk.documents, nodeChange);
    expect(textOf(back.documents, 'cluster.cfg')).toBe(textOf(before, 'cluster.cfg'));
    expect(otherNodes(textOf(before, 'cluster.nodes'), textOf(back.documents, 'cluster.nodes'))).toBe(false);
    expect(back.spec.nodeSettings).toEqual(lines);
  });

  it('lists other settings that differ, and leaves them unchanged', () => {
    const changed = edited(
      edited(grown.documents, 'cluster.cfg', 'maxConnections', '99'),
      'controller.cfg:controller2',
      'workerNum',
      '7',
    );
    const { nodeChange, left } = planNodesRestore(sides(first, { ...grown, documents: changed }));
    expect(left).toEqual([
      { key: 'cluster.cfg', names: ['maxConnections'] },
      { key: 'controller.cfg:controller2', names: ['workerNum'] },
    ]);
    const back = made(grown.spec, changed, nodeChange);
    expect(textOf(back.documents, 'cluster.cfg')).toContain('maxConnections=99');
  });

  it('re-adds a host from the inventory with the public name that its nodes had', () => {
    const host = { name: 'P4', address: far, publicName: 'four.example.org' };
    const add = suggestHostNodes(ha, far, { controller: 0, datanode: 1, computenode: 0 });
    const wide = made(ha, first, { hosts: [host], add });
    const narrow = made(wide.spec, wide.documents, { remove: add.map(({ alias }) => alias) });
    expect(narrow.spec).toEqual(ha);
    const { nodeChange } = planNodesRestore(sides(wide.documents, narrow));
    expect(nodeChange).toEqual({ hosts: [host], add, remove: [] });
    expect(made(narrow.spec, narrow.documents, nodeChange).spec).toEqual(wide.spec);
  });

  it('is rejected with a remedy when the host is no longer in the inventory', () => {
    const add = suggestHostNodes(ha, far, { controller: 0, datanode: 1, computenode: 0 });
    const wide = made(ha, first, { hosts: [{ name: 'P4', address: far }], add });
    const narrow = made(wide.spec, wide.documents, { remove: add.map(({ alias }) => alias) });
    expect(() => planNodesRestore(sides(wide.documents, narrow, []))).toThrow(
      expect.objectContaining({
        code: 'SETUP-BACK-HOST',
        detail: { remedy: expect.objectContaining({ en: expect.stringContaining('On the Hosts page') }) },
      }),
    );
  });

  it('is rejected when a node’s address has changed since then', () => {
    const nodes = ha.nodes.map((node) => (node.alias === 'datanode3' ? { ...node, port: 8999 } : node));
    const moved = { spec: { ...ha, nodes }, documents: documentsOfSpec({ ...ha, nodes }) };
    expect(() => planNodesRestore(sides(first, moved))).toThrow(
      expect.objectContaining({
        code: 'SETUP-BACK-MOVED',
        detail: expect.objectContaining({ seen: expect.stringContaining('10.0.0.82:8999:datanode3') }),
      }),
    );
  });

  it('is rejected when only the leader’s node list differs from the revision, and Deck’s does not', () => {
    expect(() => planNodesRestore(sides(first, { spec: ha, documents: grown.documents }))).toThrow(
      'CONFIG-OTHER-NODES',
    );
  });

  it('keeps the controller of a non-HA cluster even if cluster.nodes does not list it', () => {
    const plain = defaultHaSpec(hosts(2), { ha: false });
    const unnamed = documentsOfSpec(plain).map((document) =>
      document.kind === 'cluster.nodes'
        ? { ...document, text: document.text.replace(/^.*,controller\n/m, '') }
        : document,
    );
    const larger = made(plain, unnamed, { add: [suggestNode(plain, 'computenode', '10.0.0.80')] });
    expect(planNodesRestore(sides(unnamed, larger)).nodeChange.remove).toEqual(['computenode3']);
  });
});
