import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { APIRequestContext } from '@playwright/test';
import { root } from './server.ts';

export interface Listed {
  name: string;
  method: 'GET' | 'POST';
  /** Such as `operator on cluster`. */
  rule: string;
  /** Set for the routes that each operation has in the API. */
  operation?: string;
}

/** Returns every request, from a process that can load Deck's server modules. */
export function allRequests(): Listed[] {
  const script = `import { allRequests } from '@/lib/entry/api/requests';
import { ruleOf } from '@/lib/testing/access/rules';
const listed = ([name, each]) => ({ name, method: each.method, rule: ruleOf(each), operation: each.operation });
process.stdout.write(JSON.stringify([...allRequests].map(listed)), () => process.exit());`;
  const args = ['--conditions=react-server', '--import', 'tsx', '--input-type=module', '-e', script];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }));
}

/** A page that carries the server action. */
export const ACTION_PAGE = '/settings/account';

/** Returns the id of the server action that performs requests, from the list that Next itself uses. */
export function actionId(): string {
  const { node } = JSON.parse(
    readFileSync(path.join(root, '.next/server/server-reference-manifest.json'), 'utf8'),
  );
  return Object.keys(node).find((id) => node[id].exportedName === 'requestAction') ?? '';
}

/** Sends a request through the server action as a page would, and returns the response body. A save overwrites what is there. */
export async function act(
  request: APIRequestContext,
  url: string,
  name: string,
  input: object & { version?: string } = {},
): Promise<string> {
  const answer = await request.post(`${url}${ACTION_PAGE}`, {
    headers: { 'next-action': actionId(), 'content-type': 'text/plain;charset=UTF-8', origin: url },
    data: JSON.stringify([name, input]),
    // As a browser does if the server closes an idle connection just when it is reused.
    maxRetries: 1,
  });
  const text = await answer.text();
  // A save is refused without a version, and then with a wrong one, whose error has the current one.
  const version = text.includes('"fields":{"version"')
    ? 'none'
    : /"current":\{"version":"(\w+)"/.exec(text)?.[1];
  return version && version !== input.version ? act(request, url, name, { ...input, version }) : text;
}
