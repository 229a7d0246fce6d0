import { expect, test } from 'vitest';
import { cardsOf } from './picture';

const hostsOf = (count) => Array.from({ length: count }, (_, at) => ({ address: `h${at}`, name: `P${at}` }));
const node = (host, role = 'datanode', isDown = false) => ({ host, role, isDown });
const isDown = (each) => each.isDown;

test('a small cluster shows every node by role, and a fault moves no host', () => {
  const nodes = [node('h1', 'datanode', true), node('h0'), node('h0', 'controller')];
  expect(cardsOf(hostsOf(2), nodes, isDown)).toEqual([
    { address: 'h0', shown: [nodes[2], nodes[1]], folded: [] },
    { address: 'h1', shown: [nodes[0]], folded: [] },
  ]);
});

test('of a hundred hosts, those with a fault come first, and sound nodes are folded', () => {
  const hosts = hostsOf(100);
  const nodes = hosts.flatMap(({ address }) => [
    node(address, 'agent'),
    node(address, 'datanode', address === 'h77'),
  ]);
  const cards = cardsOf(hosts, nodes, isDown);
  expect(cards.map(({ address }) => address).slice(0, 3)).toEqual(['h77', 'h0', 'h1']);
  expect(cards.flatMap(({ shown }) => shown)).toEqual([node('h77', 'datanode', true)]);
  expect(cards.flatMap(({ folded }) => folded)).toHaveLength(199);
});

test('a crowded host folds its sound nodes', () => {
  const nodes = Array.from({ length: 20 }, (_, at) => node('h0', 'datanode', at === 3));
  expect(cardsOf(hostsOf(1), nodes, isDown)[0].shown).toEqual([nodes[3]]);
});

test('a node on an unlisted host gets a card, and a host without nodes gets none', () => {
  expect(cardsOf(hostsOf(1), [node('other')], isDown).map(({ address }) => address)).toEqual(['other']);
});
