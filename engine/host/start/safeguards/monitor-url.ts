import { Fault } from '../../../../bricks/kit'
import { monitorUrlSchema } from '../../../protocol/health/safeguards'

/** Parses `PHAT_MONITOR_URL`. The error omits the URL, which is a secret. @throws {Fault} `settings_invalid`. */
export function parseMonitorUrl(text: string): string {
  const { data } = monitorUrlSchema.safeParse(text)
  if (data) return data
  throw new Fault('settings_invalid', 'PHAT_MONITOR_URL is not an HTTP or HTTPS URL without a user name.', {
    remedy: 'Set it to your monitor’s ping URL, such as https://hc-ping.com/UUID.',
  })
}
