import { readFileSync } from 'node:fs';
import type { Locale } from '@/lib/core/text';
import { commandTables } from './command-tables';
import { operationTables } from './operation-tables';

/** Returns the manual's page "Commands and operations": the prose of a template, with tables from the code. */
export function commandsPage(locale: Locale): string {
  const parts = { ...operationTables(locale), ...commandTables(locale) };
  const template = readFileSync(new URL(`commands.${locale}.template`, import.meta.url), 'utf8');
  return template.replace(/\{\{(\w+)\}\}/g, (placeholder, name: string) => {
    const part = parts[name];
    if (!part) throw new Error(`Nothing fills ${placeholder}`);
    return part;
  });
}
