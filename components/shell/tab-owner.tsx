'use client';

import { type ReactNode, useEffect } from 'react';
import { tabQueries } from '@/components/form/outdate';
import { claimTab, followSignOut, releaseTabs } from '@/lib/core/browser/tab-storage';

/** Keeps what the tab stored and cached for one user from the next. Give it the user's id as its key. */
export function TabOwner({ userId, children }: { userId: string; children: ReactNode }) {
  // Not in an effect, which would run after the children have read the tab's values.
  if (typeof window !== 'undefined' && claimTab(userId)) tabQueries.clear();
  useEffect(followSignOut, []);
  return children;
}

export function SignOutForm(props: { className: string; children: ReactNode }) {
  const release = () => {
    releaseTabs();
    tabQueries.clear();
  };
  return <form method="post" action="/sign-in/end" onSubmit={release} {...props} />;
}
