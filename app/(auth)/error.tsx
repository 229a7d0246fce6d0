'use client';

import { unstable_isUnrecognizedActionError } from 'next/navigation';
import type { ComponentProps, ReactNode } from 'react';
import { ErrorNotice } from '@/components/ui/error-notice';
import { updated } from '@/lib/core/http/updated';
import ConsoleError from '../(console)/error';

/** Without it, a failed form would replace the layout too, and with it the notice that names the cause. */
export default function AuthError(props: ComponentProps<typeof ConsoleError>): ReactNode {
  if (unstable_isUnrecognizedActionError(props.error)) return <ErrorNotice error={updated} />;
  return <ConsoleError {...props} />;
}
