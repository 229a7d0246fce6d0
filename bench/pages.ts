import { readdirSync } from 'node:fs';

/** Returns the address of each page of a checkout, with its parameters in brackets. */
export const pagesOf = (cwd: string, folder = 'app'): string[] =>
  readdirSync(`${cwd}/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(^|\/)page\.tsx$/.test(file))
    .map((file) => `/${file.replace(/\(\w+\)\//g, '').replace(/\/?page\.tsx$/, '')}`)
    .sort();
