import type { Migrate } from '../kit/definition/migration'
import { EXAMPLE_URL } from './config'

/**
 * Version 1 ran with the example URL, and followed PHAT_IGNORE_BODY_ERRORS. It must go on doing so, or a message that the receiver has
 * accepted would be sent again. Versions 1 to 4 wrote some numbers with an exponent.
 */
export const migrate: Migrate = ({ version, settings }) => ({
  verdict: 'same',
  settings: version === 1 ? { ...settings, url: settings.url ?? EXAMPLE_URL, followInstallation: true } : settings,
})
