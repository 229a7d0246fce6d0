import { describe, expect, test } from 'vitest';
import type { ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext } from '@/lib/runs/action';
import { localContext } from '@/lib/testing/local-host';
import { converse } from './script-conversation';

type Script = (report: (text: string) => void, typed: () => Promise<string>) => Promise<number>;

/** A host whose terminal output is scripted by the test. */
function hostWith(script: Script): HostConnection {
  const exec = async (_command: string, { signal, terminal }: ExecOptions) => {
    let stdout = '';
    const keys: string[] = [];
    let arrived = () => {};
    const typed = async () => {
      if (keys.length === 0) await new Promise<void>((resolve) => (arrived = resolve));
      return keys.shift() ?? '';
    };
    const report = (text: string) => {
      stdout += text;
      terminal?.(text, (typing) => {
        keys.push(typing);
        arrived();
      });
    };
    const ended = new Promise<null>((resolve) => signal?.addEventListener('abort', () => resolve(null)));
    const exitCode = await Promise.race([script(report, typed), ended]);
    return { exitCode, stdout, stderr: '', cancelled: exitCode === null, timedOut: false };
  };
  return { address: 'h1', exec } as unknown as HostConnection;
}

const questions = [{ prompt: 'Sure?(y/n)', answer: 'y' }];
const talk = (script: Script, ctx: ActionContext = localContext(), quietMs = 200) =>
  converse({ ...ctx, conn: hostWith(script) }, 'bash upgrade.sh', questions, 1000, quietMs);

describe('driving an interactive script', () => {
  test('answers prompts, logs the output and returns the exit code', async () => {
    const log: string[] = [];
    const end = await talk(async (report, typed) => {
      report('Sure?(y/n)');
      report(`${(await typed()).trim()}\r\n  inflating: a  \r\n\u001b[32mdone  UpgradeSuccess\u001b[0m\r\n`);
      return 0;
    }, localContext(log));
    expect(end).toMatchObject({ exitCode: 0, lines: ['Sure?(y/n)y', 'done  UpgradeSuccess'] });
    expect(end.unexpected).toBeUndefined();
    expect(log).toEqual(['Sure?(y/n)y', 'done  UpgradeSuccess']);
  });

  test('terminates a script that waits at an unexpected prompt', async () => {
    const end = await talk(async (report, typed) => {
      report('Which licence?');
      await typed();
      return 0;
    });
    expect(end).toMatchObject({ exitCode: null, unexpected: 'Which licence?' });
  });

  test('terminates a script at unzip’s overwrite prompt without waiting for the idle timeout', async () => {
    const never = 60_000;
    const end = await talk(
      async (report, typed) => {
        report('replace v1/server/web? [y]es, [n]o, [A]ll, [N]one, [r]ename: ');
        await typed();
        return 0;
      },
      localContext(),
      never,
    );
    expect(end.unexpected).toContain('replace v1/server/web?');
  });

  test('lets a busy script keep running past the idle timeout', async () => {
    const end = await talk(
      async (report) => {
        report('HTTP request sent, awaiting response... ');
        await new Promise((resolve) => setTimeout(resolve, 300));
        report('200 OK\r\n');
        return 0;
      },
      localContext(),
      50,
    );
    expect(end).toMatchObject({ exitCode: 0, lines: ['HTTP request sent, awaiting response... 200 OK'] });
  });

  test('throws when the run is cancelled', async () => {
    const stop = new AbortController();
    const waiting = talk(async (_say, typed) => Number(await typed()), {
      ...localContext(),
      signal: stop.signal,
    });
    stop.abort(new Error('cancelled by the user'));
    await expect(waiting).rejects.toThrow('cancelled by the user');
  });
});
