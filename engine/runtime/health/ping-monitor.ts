import { Fault } from '../../../bricks/kit'
import type { Http } from '../../interfaces'

/**
 * Sends one ping, and returns why the monitor did not accept it, or null if it did. The reason quotes neither the URL nor the response,
 * which may repeat the URL. A redirect is not followed, because it usually leads to a sign-in page that responds with 200.
 */
export async function pingMonitor(http: Http, url: string): Promise<string | null> {
  const { host } = new URL(url)
  try {
    const { status, body } = await http.request({
      method: 'GET',
      url,
      headers: {},
      timeoutMs: 10_000,
      maxBytes: 2_000_000,
      statusOnly: true,
    })
    if (status >= 300) return `${host} responded with status ${status}.`
    // Healthchecks.io responds with 200 also to a ping that it ignores.
    const [, ignored] = /^OK \((not found|rate limited)\)/.exec(body) ?? []
    if (ignored) return `${host} ignored the ping: ${ignored}.`
    // Uptime Kuma serves its dashboard at every unknown path.
    return /^\s*<(!doctype|html)/i.test(body) ? `${host} returned a web page, so this is not a ping URL.` : null
  } catch (error) {
    const { code } = Fault.from(error)
    return code === 'http_refused_address'
      ? `${host} is a private address. Add it to PHAT_ALLOW_HOSTS.`
      : `${host} could not be reached (${code}).`
  }
}
