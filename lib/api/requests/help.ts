import 'server-only';
import { z } from 'zod';
import { readScreenshot } from '@/lib/manual/read';
import { SearchInput, search } from '@/lib/search/search';
import { request } from '../request';

const read = { method: 'GET', role: 'viewer', on: 'any' } as const;

export const help = {
  search: request({ ...read, input: SearchInput, run: (input, { access }) => search(input, access) }),
  readScreenshot: request({
    ...read,
    download: 'image/png',
    input: z.object({ name: z.string().max(100) }),
    async run({ name }) {
      const screenshot = new Uint8Array(await readScreenshot(name));
      return new Response(screenshot, { headers: { 'Content-Type': 'image/png' } });
    },
  }),
};
