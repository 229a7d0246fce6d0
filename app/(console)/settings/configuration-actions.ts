'use server';

import { defineAction } from '@/lib/identity/auth/action';
import { ConfigurationSettings, saveConfigurationSettings } from '@/lib/platform/settings/configuration';
import { asChange } from '../change';

export const saveConfigurationSettingsAction = defineAction(
  'administrator',
  ConfigurationSettings,
  asChange(saveConfigurationSettings, '/settings/general'),
  { exempt: 'deck-only' },
);
