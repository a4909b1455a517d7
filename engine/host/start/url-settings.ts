import { Fault } from '../../../bricks/kit'
import { monitorUrlSchema } from '../../protocol/health/safeguards'

/** Parses `PHAT_MONITOR_URL`. The error omits the URL, which is a secret. @throws {Fault} `settings_invalid`. */
export function parseMonitorUrl(text: string): string {
  const { data } = monitorUrlSchema.safeParse(text)
  if (data) return data
  throw new Fault('settings_invalid', 'PHAT_MONITOR_URL is not an HTTP or HTTPS URL without a user name.', {
    remedy: 'Set it to your monitor’s ping URL, such as https://hc-ping.com/UUID.',
  })
}

/** Parses `PHAT_PUBLIC_URL`, and drops a trailing slash. @throws {Fault} `settings_invalid`. */
export function parsePublicUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url && /^https?:$/.test(url.protocol)) return `${url.origin}${url.pathname}`.replace(/\/+$/, '')
  throw new Fault('settings_invalid', 'PHAT_PUBLIC_URL is not an HTTP or HTTPS URL.', {
    remedy: 'Set it to the URL at which users open the app, such as https://oracle.example.com/phat.',
  })
}
