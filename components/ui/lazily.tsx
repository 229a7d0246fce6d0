'use client';

import { type ComponentType, lazy, type ReactNode, Suspense } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { Notice } from './notice';

export function ReloadButton(): ReactNode {
  const t = useT();
  return <Button onClick={() => location.reload()}>{t({ en: 'Reload', zh: '刷新页面' })}</Button>;
}

function NotLoaded(): ReactNode {
  const t = useT();
  return (
    <Notice kind="error" action={<ReloadButton />}>
      {t({
        en: 'This part of the page could not be loaded, so nothing was done. Deck may have been updated or stopped.',
        zh: '页面的这一部分无法加载，因此未执行任何操作。Deck 可能已更新或已停止。',
      })}
    </Notice>
  );
}

/** Returns a component that loads its code on first render and shows `meanwhile` until then. */
export function lazily<P extends object>(
  load: () => Promise<{ default: ComponentType<P> }>,
  meanwhile: ReactNode = null,
): ComponentType<P> {
  // A new build has other files. The rest of the page, with whatever the user has typed, must stay.
  const Part = lazy(() => load().catch(() => ({ default: NotLoaded }))) as unknown as ComponentType<P>;
  // biome-ignore lint/correctness/noComponentHookFactories: called once for each part, outside of components, like `lazy` itself
  return function Lazily(props: P) {
    return (
      <Suspense fallback={meanwhile}>
        <Part {...props} />
      </Suspense>
    );
  };
}
