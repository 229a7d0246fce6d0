import 'server-only';
import { ZodError } from 'zod';
import { AppError, isUnexpected, toAppError } from '@/lib/core/errors/errors';
import { fieldOf } from '@/lib/core/input/field-codes';
import { inputProblems } from '@/lib/core/input/problems';
import { withRemedies } from '@/lib/core/remedies/remedies';
// Sends unexpected errors to Deck's log.
import '@/lib/core/logger';

const statusOf: Record<string, number> = {
  'AUTH-REQUIRED': 401,
  'AUTH-FORBIDDEN': 403,
  'NOT-FOUND': 404,
  INVALID: 400,
  'RUN-ACTIVE': 409,
  'DECK-UPDATED': 409,
  'TOO-LARGE': 413,
  'DATABASE-UNREACHABLE': 503,
};

/** Returns an error's public form: code, messages and remedy, but never a stack or an internal message. */
export function publicError(error: unknown) {
  const known =
    error instanceof ZodError
      ? invalidInput(error)
      : (ofDatabase(error) ?? ofLeft(error) ?? toAppError(error));
  const field = fieldOf[known.code];
  const {
    remedy,
    seen,
    requestId,
    isTemporary,
    current,
    fields = field ? { [field]: known.text } : undefined,
  } = known.detail;
  return {
    code: known.code,
    text: known.text,
    ...(remedy ? { remedy } : {}),
    ...(seen ? { seen } : {}),
    ...(fields ? { fields } : {}),
    ...(requestId ? { requestId } : {}),
    ...(current ? { current } : {}),
    ...(isTemporary === undefined ? {} : { isTemporary }),
  };
}
export type PublicError = ReturnType<typeof publicError>;

/** Converts the database errors for a missing row (P2025), a name that is taken (P2002), a number that is too large (P2020) and a foreign key violation (P2003). */
function ofDatabase(error: unknown): AppError | undefined {
  const code = error instanceof Error ? (error as NodeJS.ErrnoException).code : undefined;
  const remedy = { en: 'Reload to get the current state.', zh: '请刷新以获取当前状态。' };
  if (code === 'P2025')
    return new AppError('NOT-FOUND', {
      en: 'This item no longer exists.',
      zh: '该对象已不存在。',
      remedy,
      cause: error,
    });
  if (code === 'P2002' && /Unique constraint failed on .*name/.test(String(error))) {
    const taken = { en: 'This name is already in use.', zh: '该名称已被使用。' };
    return new AppError('INVALID', { ...taken, fields: { name: taken }, cause: error });
  }
  if (code === 'P2020')
    return new AppError('INVALID', {
      en: 'A number in the request is out of range.',
      zh: '请求中的数值超出范围。',
      cause: error,
    });
  if (code !== 'P2003') return undefined;
  return new AppError('REFERENCE', {
    en: 'Deck cannot save this change. The change either refers to an item that no longer exists or deletes an item that is still in use.',
    zh: '无法保存此更改：所引用的对象已不存在，或要删除的对象仍在使用中。',
    remedy,
    cause: error,
  });
}

/** Converts the error of a client that disconnected mid-request, which needs no log entry. */
function ofLeft(error: unknown): AppError | undefined {
  if (!(error instanceof Error) || error.message !== 'aborted') return undefined;
  if ((error as NodeJS.ErrnoException).code !== 'ECONNRESET') return undefined;
  return new AppError('REQUEST-ABORTED', {
    en: 'The connection closed before the transfer was complete.',
    zh: '传输尚未完成，连接已关闭。',
    remedy: { en: 'Check the network and try again.', zh: '请检查网络后重试。' },
    cause: error,
  });
}

function invalidInput(error: ZodError): AppError {
  const problems = inputProblems(error);
  return new AppError('INVALID', {
    en: 'Some of the values you entered are not valid.',
    zh: '部分输入无效。',
    fields: Object.fromEntries(problems.map(({ path, text }) => [path, text])),
    seen: problems.map(({ path, text }) => `${path}: ${text.en}`).join('\n'),
    cause: error,
  });
}

/** Returns the HTTP response for anything thrown in a route handler. */
export function toResponse(error: unknown, more?: object): Response {
  const body = withRemedies(publicError(error));
  return Response.json(
    { error: { ...body, ...more } },
    { status: statusOf[body.code] ?? (isUnexpected(body.code) ? 500 : 422) },
  );
}
