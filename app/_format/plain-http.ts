import { isLoopbackHost } from '@/bricks/kit/http/loopback'

/** Returns a warning if a typed URL leads to another machine over plain HTTP. */
export function plainHttpWarning(typed = ''): string | undefined {
  if (!URL.canParse(typed)) return undefined
  const { protocol, hostname } = new URL(typed)
  return protocol === 'http:' && !isLoopbackHost(hostname)
    ? `Anyone on the network path to ${hostname} can read what is sent, including keys. Use https.`
    : undefined
}

/** Returns a warning if a store’s setting is a URL that uploads would reach unencrypted. The gateway is only linked to, and gets no key. */
export const uploadWarning = (setting: string, value: string | undefined): string | undefined =>
  /url$/i.test(setting) ? plainHttpWarning(value) : undefined

/** Returns a warning if an alert channel would send its alerts and its key unencrypted. */
export function channelWarning({ channel, url, security }: { channel: string; url?: string; security?: string }): string | undefined {
  if (channel === 'email') return security === 'none' ? 'Anyone on the network path can read the alerts and the password.' : undefined
  return channel === 'telegram' ? undefined : plainHttpWarning(url)
}
