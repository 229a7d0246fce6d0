// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from 'vitest';
import { keepStream } from './sse-reader';

const open = new Set<Source>();
const kept: { close(): void }[] = [];

class Source extends EventTarget {
  name: string;
  constructor(url: URL) {
    super();
    this.name = url.pathname.slice(1) + (url.searchParams.get('after') ?? '');
    open.add(this);
  }
  close(): void {
    open.delete(this);
  }
}
vi.stubGlobal('EventSource', Source);

const names = () => [...open].map(({ name }) => name);
const keep = (address: () => string, yieldsFirst = false) =>
  kept.push(keepStream({ address, yieldsFirst, on: {}, onLink() {} }));

function setHidden(hidden: boolean): void {
  Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
  document.dispatchEvent(new Event('visibilitychange'));
}

afterEach(() => {
  for (const stream of kept.splice(0)) stream.close();
});

test('a hidden tab has no connection, and resumes where it was when it is shown', () => {
  let after = 1;
  keep(() => `/run?after=${after}`);
  expect(names()).toEqual(['run1']);
  after = 7;
  setHidden(true);
  keep(() => '/live');
  expect(names()).toEqual([]);
  setHidden(false);
  expect(names()).toEqual(['run7', 'live']);
});

test('visible streams take turns, and a log keeps its connection while the cheaper ones do', async () => {
  keep(() => '/log');
  for (const name of ['a', 'b', 'c']) keep(() => `/${name}`, true);
  await new Promise((done) => setImmediate(done));
  keep(() => '/d', true);
  await expect.poll(() => open.size).toBeLessThanOrEqual(4);
  expect(names()).toEqual(expect.arrayContaining(['log', 'd']));
  await expect.poll(names).toContain('a');
});
