import { spawnSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { bundled } from './bundle.ts';
import { act } from './surface.ts';

export const action = (page: Page, url: string, wanted: string, input: object): Promise<string> =>
  act(page.request, url, wanted, input);

export async function newToken(page: Page, url: string, name: string, role: string): Promise<string> {
  const answer = await action(page, url, 'createToken', { name, role, clusterIds: null, days: 90 });
  return /deck_[\w-]{43}/.exec(answer)?.[0] ?? answer;
}

type Command = (
  line: string,
  ...more: string[]
) => { code: number | null; text: string; json(): ReturnType<typeof JSON.parse> };

export async function commandFor(url: string, token: string): Promise<Command> {
  const main = await bundled('lib/cli/main.ts');
  return (line: string, ...more: string[]) => {
    const env = { ...process.env, DECK_URL: url, DECK_TOKEN: token };
    const args = ['--conditions=react-server', main, ...line.split(' '), ...more];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
    return { code: status, text: stdout + stderr, json: () => JSON.parse(stdout) };
  };
}
