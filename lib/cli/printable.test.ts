import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { printedBy } from '@/lib/testing/printed';
import type { Api } from './client/api';
import { exportCluster } from './client/export';
import { Output } from './client/output';
import { asJson, asText } from './report';

const RAW = /(?![\n\t])[\p{Cc}\p{Cf}]/u;

test.each(['\x1b[2J', '\x9b2J', '\x7f', '\r', '\u202e', '\u{e0041}'].map((each) => `节点${each}a`))(
  'control characters are escaped in every format, and JSON and YAML keep the value (%#)',
  async (name) => {
    const findings = [{ rule: 'X', severity: 'error' as const, file: name, message: { en: name, zh: name } }];
    expect(asText(findings, 'en') + asJson(findings, 'en')).not.toMatch(RAW);
    const api = {
      cluster: () => ({ id: 'c' }),
      get: () => ({ file: { name }, notes: [] }),
    } as unknown as Api;
    for (const json of [true, false]) {
      const out = new Output(json, 'en');
      const exported = await printedBy(() => exportCluster('c', { api, out, flags: {} }));
      const { stdout, stderr } = await printedBy(async () => {
        out.table([[name]]);
        out.line(name);
        out.progress(name);
        out.result({ name });
        out.end();
        return 0;
      });
      expect(exported.stdout + stdout + stderr).not.toMatch(RAW);
      expect(parse(exported.stdout)).toEqual({ name });
      if (json) expect(JSON.parse(stdout)).toEqual({ name });
    }
  },
);
