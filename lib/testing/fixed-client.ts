import { Api } from '@/lib/cli/client/api';
import type { Context } from '@/lib/cli/client/context';
import { Output } from '@/lib/cli/client/output';
import type { Flags } from '@/lib/cli/usage';
import { recordingApi } from './recording-api';

type FixedContext = Context & { stderr: string[]; posts(path: string): number };

/**
 * Call it at the top of a test file. The result makes the context of one command, whose API gives fixed answers by
 * path and refuses other paths.
 */
export async function fixedClient(): Promise<
  (answers: Record<string, object>, flags?: Flags) => FixedContext
> {
  const served: [RegExp, object][] = [];
  const { env, requests } = await recordingApi(served);
  return (answers, flags = {}) => {
    requests.length = 0;
    served.length = 0;
    for (const [path, answer] of Object.entries(answers))
      served.push([new RegExp(`^/api/v1${path}$`), answer]);
    const out = new Output(false, 'en');
    const stderr: string[] = [];
    out.line = () => {};
    out.progress = (text) => stderr.push(out.t(text));
    const url = new URL('/api/v1', env.DECK_URL);
    return {
      api: new Api({ url, token: env.DECK_TOKEN, source: { from: 'DECK_TOKEN' } }),
      out,
      flags: { 'known-hosts': '/dev/null', ...flags },
      stderr,
      posts: (path) => requests.filter((each) => each.startsWith(`POST /api/v1${path} `)).length,
    };
  };
}

/** Returns `done`, or the code and exit code of the `Failure`, such as `NOT-FOUND 2`. */
export const ending = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'done',
    (error) => (error.problem ? `${error.problem.code} ${error.exitCode}` : String(error)),
  );
