import { DdbError } from './errors';
import type { DdbSession } from './session';
import { inShell } from './shell';
import type { DdbValue } from './value';
import type { Page } from './values';

/** Returns a page of a shell's table variable without fetching the whole table; throws DDB-ERROR for anything but a plain variable name. */
export async function shellVariablePage(
  id: string,
  owner: string,
  name: string,
  page: Required<Page>,
): Promise<DdbValue> {
  return inShell(id, owner, (session) => variablePage(session, name, page));
}

async function variablePage(session: DdbSession, name: string, page: Required<Page>): Promise<DdbValue> {
  const options = { timeoutMs: 60_000 };
  if (!/^[A-Za-z][A-Za-z0-9_]*$/.test(name)) {
    throw new DdbError('DDB-ERROR', { en: 'This is not a valid variable name.', zh: '变量名无效。' });
  }
  const offset = Math.max(0, Math.trunc(page.offset));
  const limit = Math.max(1, Math.trunc(page.limit));
  const total = await session.run(`exec count(*) from ${name}`, options);
  const part = await session.run(`select * from ${name} limit ${offset}, ${limit}`, {
    ...options,
    page: { limit },
  });
  const count = total.form === 'scalar' ? Number(total.value) : 0;
  return part.form === 'table' ? { ...part, offset, total: count } : part;
}

/** Returns a shell's variables from `objs(true)`. */
export async function shellVariables(id: string, owner: string): Promise<DdbValue> {
  return inShell(id, owner, (session) => session.call('objs', [true], { timeoutMs: 10_000 }));
}
