import { execFileSync } from 'node:child_process';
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
  const script = `import { allRequests } from '@/lib/api/requests';
import { ruleOf } from '@/lib/testing/access/rules';
const listed = ([name, each]) => ({ name, method: each.method, rule: ruleOf(each), operation: each.operation });
process.stdout.write(JSON.stringify([...allRequests].map(listed)), () => process.exit());`;
  const args = ['--conditions=react-server', '--import', 'tsx', '--input-type=module', '-e', script];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }));
}

/** Sends a change as a page would. Returns `{ok, data}` or `{ok, error}` as text. A save overwrites what is there. */
export async function act(
  request: APIRequestContext,
  url: string,
  name: string,
  input: object & { version?: string } = {},
): Promise<string> {
  const answer = await request.post(`${url}/api/${name}`, {
    headers: { origin: url },
    data: input,
    // As a browser does if the server closes an idle connection just when it is reused.
    maxRetries: 1,
  });
  const body = await answer.json();
  const text = JSON.stringify(
    answer.ok() ? { ok: true, data: input.version ? body.data : body } : { ok: false, ...body },
  );
  // A save is refused without a version, and then with a wrong one, whose error has the current one.
  const version = text.includes('"fields":{"version"')
    ? 'none'
    : /"current":\{"version":"(\w+)"/.exec(text)?.[1];
  return version && version !== input.version ? act(request, url, name, { ...input, version }) : text;
}
