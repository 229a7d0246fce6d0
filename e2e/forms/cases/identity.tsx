import { TokenForm } from '@/components/identity/tokens/token-form';
import type { FormCase } from '../case';

export const cases: FormCase[] = [
  {
    file: 'identity/tokens/token-form.tsx',
    form: <TokenForm clusters={[]} highestRole="operator" done={() => {}} />,
    fill: { Name: 'x'.repeat(61) },
    at: 'Name',
    message: /at most 60/,
  },
];
