import { describe, expect, test } from 'vitest';
import { importsOf, orderFaults } from './import-order.mjs';

const faults = (texts: Record<string, string>) =>
  orderFaults(importsOf(Object.keys(texts), (file: string) => texts[file] ?? ''));

describe('imports', () => {
  test('may point to a lower layer, the same folder or the core', () => {
    expect(
      faults({
        'lib/alerts/a.ts': "import { b } from '@/lib/monitoring/status/b';\nimport { d } from './d';",
        'lib/alerts/d.ts': "import type { Text } from '@/lib/core/text';",
        'lib/monitoring/status/b.ts': '',
        'lib/core/text.ts': '',
      }),
    ).toEqual([]);
  });

  test.each([
    ['up', { 'lib/monitoring/status/b.ts': "import { a } from '@/lib/alerts/a';", 'lib/alerts/a.ts': '' }],
    [
      'out of the core',
      { 'lib/core/text.ts': "import { a } from '../platform/db/a';", 'lib/platform/db/a.ts': '' },
    ],
    ['up at run time', { 'lib/platform/db/b.ts': "await import('@/lib/runs/a')", 'lib/runs/a.ts': '' }],
  ])('may not go %s', (_, texts) => {
    expect(faults(texts as unknown as Record<string, string>)).toEqual([
      expect.stringContaining('is above it'),
    ]);
  });

  test('may not form a cycle, and a cycle is reported only once', () => {
    expect(
      faults({
        'lib/platform/db/a.ts': "import './b';",
        'lib/platform/db/b.ts': "import './c';",
        'lib/platform/db/c.ts': "import './a';",
      }),
    ).toEqual([
      'import cycle: lib/platform/db/a.ts → lib/platform/db/b.ts → lib/platform/db/c.ts → lib/platform/db/a.ts',
    ]);
  });

  test('fail the check if a folder is missing from the layer order', () => {
    expect(faults({ 'lib/new/a.ts': '' })).toEqual(['lib/new is not listed in scripts/import-order.mjs']);
  });
});
