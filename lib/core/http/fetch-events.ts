import { fetchOk } from './fetch-json';

/** Yields the events of a stream that must not reconnect. One that was cut off is left out. Throws a `FetchError`. */
export async function* fetchEvents<T extends { event: string; data: unknown }>(
  address: string,
  signal: AbortSignal,
): AsyncGenerator<T> {
  const { body } = await fetchOk(address, { signal });
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const blocks = (rest + part.value).split('\n\n');
    rest = blocks.pop() ?? '';
    for (const block of blocks) {
      const [, event, data] = /^event: (\w+)\ndata: (.*)$/s.exec(block) ?? [];
      if (data) yield { event, data: JSON.parse(data) } as T;
    }
  }
}
