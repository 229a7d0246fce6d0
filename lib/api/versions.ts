import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { versionOf } from '@/lib/core/changes/versions';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { invalidField } from './parse';
import { type AnyRequest, type Caller, pathFields } from './request';

interface Save {
  input: Record<string, unknown>;
  actor: Caller;
  version: string | undefined;
}

const outdated = (value: unknown): AppError =>
  new AppError('SAVE-OUTDATED', {
    en: 'This was changed after you read it, so Deck saved nothing.',
    zh: '该内容在您读取之后已被修改，因此 Deck 未保存任何内容。',
    remedy: {
      en: 'Compare your input with the current values, then decide whether to overwrite them.',
      zh: '请将您的输入与当前值对比，再决定是否覆盖。',
    },
    current: { version: versionOf(value), value },
  });

/** Runs a save, unless the value that it replaces no longer has the given version. Only a token may give none. */
export function saveIfCurrent(
  request: AnyRequest,
  { input, actor, version }: Save,
  save: () => Promise<unknown>,
): Promise<{ result: unknown; saved?: unknown }> {
  if (version === undefined && !actor.token)
    invalidField(['version'], { en: 'Give the version that you read.', zh: '请提供您读取到的版本。' });
  const read = async (): Promise<unknown> => (await request.replaces?.(input, actor)) ?? null;
  const object = [request.audit?.split('.')[0], ...pathFields(request).map((field) => input[field])].join(
    ' ',
  );
  // Otherwise two saves of one version would both pass.
  return singleton('saves', keyedMutex)(object, async () => {
    const current = version === undefined ? undefined : await read();
    if (current !== undefined && versionOf(current) !== version) throw outdated(current);
    // The form's next save replaces what this one leaves, even if it fails halfway. Unread, that shows as a difference.
    const left = async (): Promise<unknown> => (actor.token ? undefined : read().catch(() => undefined));
    try {
      return { result: await save(), saved: await left() };
    } catch (error) {
      throw Object.assign(error as Error, { saved: await left() });
    }
  });
}
