import { existsSync } from 'node:fs';
import path from 'node:path';
import { lintCluster } from '@/lib/core/lint/lint';
import { unknownNameAsAdvice } from '@/lib/core/lint/unknown-name';
import type { Options } from './options';
import { LOCK_FILE, readFiles } from './read-files';
import { asJson, asText } from './report';

export async function lint(directory: string, { json, locale }: Options): Promise<number> {
  const found = lintCluster({ ...(await readFiles(directory, locale)), now: new Date() });
  // Pulled files belong to a running cluster, which may know more names than Deck. A likely typo has a remedy.
  const pulled = existsSync(path.join(directory, LOCK_FILE));
  const findings = found.map((each) => (pulled && !each.remedy ? unknownNameAsAdvice(each) : each));
  process.stdout.write(json ? asJson(findings, locale) : asText(findings, locale));
  return findings.some(({ severity }) => severity === 'error') ? 1 : 0;
}
