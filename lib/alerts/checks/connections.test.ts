import { expect, test } from 'vitest';
import type { Scene } from './check';
import { observe, observeGone } from './judge';
import { standardRule } from './list';

const sceneWith = (connections: unknown[]) =>
  ({ status: { nodes: [{ alias: 'c1', host: 'h' }] }, facts: { connections } }) as unknown as Scene;

test.each(['login-rejected', 'certificate-changed'] as const)(
  '%s is raised while the problem lasts, then cleared',
  (kind) => {
    const rules = [standardRule('login-rejected'), standardRule('certificate-changed')];
    const problem = { kind, subject: 'c1', message: { en: 'x', zh: 'x' }, seen: '' };
    expect(observe(sceneWith([problem]), rules)).toMatchObject([{ kind, subject: 'c1', state: 'bad' }]);
    expect(observeGone(sceneWith([]), [problem])).toMatchObject([{ kind, subject: 'c1', state: 'good' }]);
  },
);
