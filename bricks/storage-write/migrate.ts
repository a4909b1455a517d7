import type { Migrate } from '../kit/definition/migration'
import { storeSettings } from '../kit/storage/store-settings'

/** Versions 1 and 2 ran with the example URL. Version 1 wrote only to S3, which is the default storage. */
export const migrate: Migrate = ({ settings }) => {
  const usesBucket = (settings.to ?? 'object') === 'object' || settings.service === 's3'
  return {
    verdict: 'same',
    settings: usesBucket ? { ...settings, url: settings.url ?? storeSettings.shape.url.parse(undefined) } : settings,
  }
}
