import { expect, test } from 'vitest';
import { z } from 'zod';
import { Env } from '@/lib/core/env';
import { expecting } from '@/lib/core/input/rule';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { CreateUserInput } from '@/lib/identity/auth/schemas';
import { SignInInput } from '@/lib/identity/sign-in/sign-in';
import { ClusterFile } from '@/lib/operations/deploy/file/schema';
import { operations } from '@/lib/registry/kinds';
import { messageFaults, partsOf } from '@/lib/testing/schema-walk';
import { allRequests } from './requests';

type Named = [string, unknown];

function faultsOf(inputs: Named[]): string[] {
  const seen = new Set<z.ZodType>();
  return inputs
    .flatMap(([name, schema]) => (schema instanceof z.ZodType ? [...partsOf(schema, name, seen)] : []))
    .flatMap(([at, schema]) => messageFaults(at, schema));
}

test('every input says what it accepts, in both languages and with an example', () => {
  const inputs = [...allRequests].map(([name, { input }]): Named => [name, input]);
  expect(inputs.filter(([, schema]) => schema instanceof z.ZodType).length).toBeGreaterThan(300);
  expect(
    faultsOf([
      ...inputs,
      ...Object.entries(operations).map(([kind, { input }]): Named => [kind, input]),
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
