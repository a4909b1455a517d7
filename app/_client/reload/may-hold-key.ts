import { keysInUrl } from '@/bricks/kit/http/plaintext-key'
import { namesSecret } from '@/bricks/kit/http/secret'

const URLS = /https?:\/\/\S+/gi
/** Whoever knows the address of a webhook can post to it. */
const WEBHOOK = /hooks?[./]/i

/** Whether a URL in a text has an API key, or is the address of a webhook. A reload does not keep such a text. */
export const mayHoldKey = (text: string): boolean =>
  (text.match(URLS) ?? []).some((url) => keysInUrl(url, 'url').length > 0 || (WEBHOOK.test(url) && !namesSecret(url)))
