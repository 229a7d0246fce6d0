import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { Env } from '@/lib/core/env';
import { expecting } from '@/lib/core/input/rule';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { CreateUserInput } from '@/lib/identity/auth/schemas';
import { SignInInput } from '@/lib/identity/sign-in/sign-in';
import { ClusterFile } from '@/lib/operations/deploy/file/schema';
import { operations } from '@/lib/registry/kinds';
import { sources } from '@/lib/testing/access/surface';
import { messageFaults, partsOf } from '@/lib/testing/schema-walk';
import { apiRoutes } from './routes';

// Each action and route becomes its schema.
vi.mock('@/lib/identity/auth/action', () => ({ defineAction: (_: string, schema: unknown) => schema }));
vi.mock('@/lib/identity/auth/route', () => ({ defineRoute: (_: string, schema: unknown) => schema }));

type Named = [string, unknown];

async function consoleInputs(): Promise<Named[]> {
  const files = sources.filter((file) => /define(Action|Route)\(/.test(readFileSync(file, 'utf8')));
  const found: Named[] = [];
  for (const file of files)
    for (const [name, schema] of Object.entries(await import(path.resolve(file))))
      found.push([file.endsWith('/route.ts') ? `${name} ${path.dirname(file)}` : name, schema]);
  return found;
}

function faultsOf(inputs: Named[]): string[] {
  const seen = new Set<z.ZodType>();
  return inputs
    .flatMap(([name, schema]) => (schema instanceof z.ZodType ? [...partsOf(schema, name, seen)] : []))
    .flatMap(([at, schema]) => messageFaults(at, schema));
}

test('every input says what it accepts, in both languages and with an example', async () => {
  const inConsole = await consoleInputs();
  expect(inConsole.filter(([, schema]) => schema instanceof z.ZodType).length).toBeGreaterThan(150);
  expect(
    faultsOf([
      ...inConsole,
      ...Object.entries(operations).map(([kind, { input }]): Named => [kind, input]),
      ...apiRoutes.flatMap(({ id, query, body }): Named[] => [
        [id, query],
        [id, body],
      ]),
      ...Object.entries({ ClusterFile, ClusterSpec, CreateUserInput, SignInInput, Env }),
    ]),
  ).toEqual([]);
});

test('the walk finds each kind of poor message, however deep', () => {
  const digits = { en: 'digits', zh: '数字' };
  const inner = z.object({
    bare: z.string().regex(/^\d+$/),
    english: z.number().refine((n) => n !== 7, 'Not seven'),
    vague: z.string().regex(/^\d+$/, expecting(digits)),
    wrong: z.string().regex(/^\d+$/, expecting(digits, 'abc')),
    sound: z.string().regex(/^\d+$/, expecting(digits, '12')),
  });
  expect(faultsOf([['input', z.object({ rows: z.array(inner).optional() })]])).toEqual([
    expect.stringMatching(/^input.rows.bare: a check has no words/),
    expect.stringMatching(/^input.rows.english: a check has no words/),
    'input.rows.vague: no example: Enter digits.',
    'input.rows.wrong: rejects its example abc',
  ]);
});
