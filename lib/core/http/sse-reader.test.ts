import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { keepStream } from './sse-reader';

/** A browser's EventSource, which closes permanently after an error response. */
class Source extends EventTarget {
  static opened: Source[] = [];
  onopen = () => {};
  onerror = () => {};
  closed = false;
  address: string;

  constructor(url: URL) {
    super();
    this.address = `${url.pathname}?after=${url.searchParams.get('after')}`;
    Source.opened.push(this);
  }

  close(): void {
    this.closed = true;
  }

  tell(event: string, data: unknown, id = ''): void {
    const message = Object.assign(new Event(event), { data: JSON.stringify(data), lastEventId: id });
    this.dispatchEvent(message);
  }
}

const last = () => Source.opened.at(-1) as Source;
const assign = vi.fn();
let status: number;
let links: string[];
let heard: [unknown, string][];
let reached = 0;
let stream: ReturnType<typeof keepStream>;

function open(silenceMs?: number): void {
  stream = keepStream({
    address: () => `/events?after=${reached}`,
    on: {
      line: (data: number, id) => {
        reached = data;
        heard.push([data, id]);
      },
    },
    onLink: (link) => links.push(link),
    ...(silenceMs === undefined ? {} : { silenceMs }),
  });
}

async function fail(times: number, thenMs = 20_000): Promise<void> {
  for (let n = 0; n < times; n++) {
    last().onerror();
    await vi.advanceTimersByTimeAsync(thenMs);
  }
}

beforeEach(() => {
  vi.useFakeTimers();
  [Source.opened, links, heard, reached, status] = [[], [], [], 0, 200];
  assign.mockReset();
  vi.stubGlobal('EventSource', Source);
  vi.stubGlobal(
    'fetch',
    vi.fn(async () => ({ status, ok: status === 200, json: async () => ({}) })),
  );
  const location = { pathname: '/runs/r1', search: '?step=a', assign };
  vi.stubGlobal('location', { href: 'http://deck/runs/r1' });
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('window', Object.assign(new EventTarget(), { location }));
});
afterEach(() => {
  stream.close();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('an event stream', () => {
  test('retries after errors until it connects, and resumes from the last event', async () => {
    open();
    last().tell('line', 7, 'x:7');
    await fail(5);
    expect(Source.opened).toHaveLength(6);
    expect(last().address).toBe('/events?after=7');
    expect(Source.opened.slice(0, -1).every(({ closed }) => closed)).toBe(true);
    expect(links.at(-1)).toBe('lost');
    last().onopen();
    expect(links.at(-1)).toBe('live');
    expect(heard).toEqual([[7, 'x:7']]);
    expect(assign).not.toHaveBeenCalled();
  });

  test('is not reported as lost if it reconnects on the first retry', async () => {
    open();
    last().onopen();
    await fail(1, 1000);
    last().onopen();
    expect(links).toEqual(['live', 'live']);
  });

  test('reconnects after a long silence, but only if an idle timeout is set', async () => {
    open(10_000);
    last().onopen();
    await vi.advanceTimersByTimeAsync(9000);
    last().tell('line', 1);
    await vi.advanceTimersByTimeAsync(9000);
    expect(Source.opened).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(3000);
    expect(Source.opened).toHaveLength(2);
    stream.close();
    Source.opened = [];
    open();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(Source.opened).toHaveLength(1);
  });

  test('reconnects immediately when the browser is back online', async () => {
    open();
    await fail(5);
    await fail(1, 0);
    expect(Source.opened).toHaveLength(6);
    window.dispatchEvent(new Event('online'));
    await vi.advanceTimersByTimeAsync(0);
    expect(Source.opened).toHaveLength(7);
  });

  test('redirects a signed-out user to the sign-in page with a return address', async () => {
    status = 401;
    open();
    await fail(1, 1000);
    expect(assign).not.toHaveBeenCalled();
    await fail(1, 0);
    expect(assign).toHaveBeenCalledExactlyOnceWith('/sign-in?back=%2Fruns%2Fr1%3Fstep%3Da');
  });

  test('redirects a signed-out user only once, and again only after a successful reconnection', async () => {
    open();
    last().onopen();
    status = 401;
    await fail(6);
    expect(assign).toHaveBeenCalledOnce();
    expect(links.at(-1)).toBe('lost');
    last().onopen();
    await fail(6);
    expect(assign).toHaveBeenCalledTimes(2);
  });

  test('neither reconnects nor redirects after it is closed', async () => {
    status = 401;
    open(10_000);
    last().onopen();
    await fail(1, 1000);
    last().onerror();
    stream.close();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(Source.opened).toHaveLength(2);
    expect(assign).not.toHaveBeenCalled();
  });
});
