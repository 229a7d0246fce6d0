import { describe, expect, it } from 'vitest';
import { knownNames, type Parameter, parameter } from './catalogue';

const parameters = [...new Set(knownNames().map((name) => parameter(name) as Parameter))];

/** True if words remain once paths, parameter names, `min`, `max` and units are removed. */
function hasProse(expression: string): boolean {
  const words = expression.replace(/<\w+>(\/[\w./<>]*)?/g, '').match(/[a-z]\w*/gi) ?? [];
  return words.some((word) => !parameter(word) && !/^(min|max|[KMG]B)$/.test(word));
}

describe('computed defaults', () => {
  it.each([
    ['<HomeDir>/<nodeAlias>/storage', false],
    ['max(workerNum/4, 4)', false],
    ['5% of maxMemSize', true],
    ['<HomeDir>/storage (cluster)', true],
    ['<log dir>/job.log', true],
  ])('%s contains prose: %s', (expression, expected) => {
    expect(hasProse(expression)).toBe(expected);
  });

  it('have a Chinese version if they contain prose', () => {
    const untranslated = parameters.filter(
      (item) => hasProse(item.defaultExpr ?? '') && !/\p{Script=Han}/u.test(item.defaultExpr_zh ?? ''),
    );
    expect(untranslated.map((item) => item.name)).toEqual([]);
  });

  it('have no Chinese version without an English one', () => {
    const orphans = parameters.filter((item) => item.defaultExpr_zh && !item.defaultExpr);
    expect(orphans.map((item) => item.name)).toEqual([]);
  });
});

it('version notes need no translation, or have one', () => {
  const english = parameters.filter(
    ({ since = '', deprecated, deprecated_zh }) => /[^\d.x/, ]/.test(since) || (deprecated && !deprecated_zh),
  );
  expect(english.map((item) => item.name)).toEqual([]);
});
