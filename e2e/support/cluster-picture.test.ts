import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ClusterPicture } from '@/components/monitoring/picture/cluster-picture';

/** A data node on each host. Only the last one is notable. */
function drawn(count: number): { cards: string[]; html: string } {
  const hosts = Array.from({ length: count }, (_, at) => ({ address: `host${at + 1}` }));
  const nodes = hosts.map(({ address }) => ({ alias: address, role: 'datanode', host: address, port: 8802 }));
  const html = renderToStaticMarkup(
    createElement(ClusterPicture, {
      hosts,
      nodes,
      isNotable: ({ host }) => host === `host${count}`,
      node: ({ alias }) => alias,
    }),
  );
  return { html, cards: [...html.matchAll(/<strong[^>]*>(\w+)</g)].map(([, name]) => name) };
}

test('twelve hosts all have a card', () => {
  const { cards, html } = drawn(12);
  expect(cards).toHaveLength(12);
  expect(html).not.toContain('Show all');
});

test('further hosts are behind a button, but never one with a notable node', () => {
  const { cards, html } = drawn(20);
  expect(cards).toHaveLength(12);
  expect(cards[0]).toBe('host20');
  expect(html).toMatch(/<button[^>]*aria-expanded="false"[^>]*>Show all 20 hosts</);
});
