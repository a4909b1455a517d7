import { settingTexts } from './setting-texts'

const texts = settingTexts.urlErrors

/** Parses a typed number. Returns undefined if it is invalid or out of bounds. */
export function readNumber(
  text: string,
  { least, most, whole = false }: { least: number; most: number; whole?: boolean },
): number | undefined {
  const trimmed = text.trim()
  const number = Number(trimmed)
  if (!(whole ? /^\d+$/ : /^\d+(\.\d{1,3})?$/).test(trimmed)) return undefined
  return number >= least && number <= most ? number : undefined
}

/** Converts gwei to wei without floating point. Returns undefined if the amount is invalid or zero. */
export function readGwei(text: string): string | undefined {
  const [, whole = '', fraction = ''] = /^(\d{1,12})(?:\.(\d{1,9}))?$/.exec(text.trim()) ?? []
  const wei = `${whole}${fraction.padEnd(9, '0')}`.replace(/^0+/, '')
  return whole === '' || wei === '' ? undefined : wei
}

/** Converts an optional amount of gwei, which may be zero, to wei. Returns null if it is empty, and undefined if it is invalid. */
export function readOptionalGwei(text: string): string | null | undefined {
  if (text.trim() === '') return null
  return /^0+(\.0+)?$/.test(text.trim()) ? '0' : readGwei(text)
}

/** The API’s limits on the RPC URLs of one request. */
const MAX_RPC_URLS = 8
const MAX_RPC_URL_LENGTH = 2_000

/** Splits typed text into RPC URLs. `error` describes the first URL that the API would reject, without repeating it: it may hold a key. */
export function readRpcUrls(text: string, { allowsWebSocket = false } = {}): { urls: string[]; error: string | undefined } {
  const urls = text.split(/[,;]?\s+|[,;](?=\w+:\/\/)/).filter(Boolean)
  if (urls.length > MAX_RPC_URLS) return { urls, error: texts.tooMany(MAX_RPC_URLS) }
  const errors = urls.map((url, index) =>
    checkRpcUrl(allowsWebSocket ? url.replace(/^ws/i, 'http') : url, texts.subject(index + 1, urls.length)),
  )
  return { urls, error: errors.find((error) => error !== undefined) }
}

function checkRpcUrl(url: string, subject: string): string | undefined {
  if (/^wss?:/i.test(url)) return texts.webSocket(subject)
  if (!/^https?:\/\//i.test(url)) return texts.noScheme(subject)
  if (url.length > MAX_RPC_URL_LENGTH) return texts.tooLong(subject)
  return URL.canParse(url) ? undefined : texts.malformed(subject)
}
