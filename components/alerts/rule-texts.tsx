'use client';

import { createContext, type ReactNode, useContext } from 'react';
import type { RuleTexts } from '@/lib/alerts/checks/present';

const Context = createContext<RuleTexts | undefined>(undefined);

export function RuleTextsProvider(props: { value: RuleTexts; children: ReactNode }): ReactNode {
  return <Context {...props} />;
}

/** Returns the texts of all rules, in their order. A page outside the Alerts layout must provide them itself. */
export function useRules(): RuleTexts {
  const texts = useContext(Context);
  if (!texts) throw new Error('useRules needs a RuleTextsProvider');
  return texts;
}
