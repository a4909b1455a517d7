import requireTr46 from './require-tr46.cjs'

let tr46: ReturnType<typeof requireTr46>

/** Loads the tables for international domain names if a text may have such a URL. Only a page needs this, before it replays a run. */
export async function loadDomainTables(text: string): Promise<void> {
  if (/xn--|:\/\/[^/"]{0,2000}[^ -$&-~]/i.test(text)) tr46 ??= requireTr46() ?? (await import('tr46'))
}

/** Returns a domain in lower-case ASCII by UTS #46, or undefined if it is invalid. */
export function domainToAscii(domain: string): string | undefined {
  if (!/[^ -~]|xn--/i.test(domain)) return domain.toLowerCase()
  tr46 ??= requireTr46()
  // Without the tables, a page shows the browser’s reading of a draft. The server compiles what is deployed.
  if (!tr46) return URL.canParse(`http://${domain}`) ? new URL(`http://${domain}`).hostname : undefined
  const { toASCII, toUnicode } = tr46
  // Node.js applies the rules for right-to-left text to each label alone, and misses a wrong first or last character.
  const hasValidDirection = (label: string) =>
    [label, `\u05d0${label}`].some((text) => toASCII(text, { checkBidi: true }) !== null) ||
    toASCII(`a${[...label].slice(0, -1).join('')}a`, { checkBidi: true }) !== null
  const ascii = toASCII(domain, { checkJoiners: true })
  return ascii !== null && toUnicode(ascii).domain.split('.').every(hasValidDirection) ? ascii : undefined
}
