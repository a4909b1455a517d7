import { tryParseUrl } from '../standards/url/url'

/** The host that stands for the demo market; `.invalid` never resolves, so no request for it can leave the machine. */
export const DEMO_HOST = 'market.demo.invalid'

/** The API key of the demo market’s `/private/eth-usd`. It is public, and exists so that secrets can be tried offline. */
export const DEMO_API_KEY = 'demo-api-key'

/** The demo market’s webhook, which accepts and discards every message. Templates use it until their owner enters a destination. */
export const DEMO_INBOX_URL = `https://${DEMO_HOST}/inbox`

/** True for a URL of the demo market. */
export const isDemoUrl = (url: string): boolean => tryParseUrl(url)?.hostname === DEMO_HOST
