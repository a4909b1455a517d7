import type { Migrate, StoredBrick } from '../kit/definition/migration'
import { EXAMPLE_URL } from './config'

export const migrate: Migrate = (stored) => {
  const settings = { ...stored.settings }
  const { from = 'object' } = settings
  // Versions 1 to 5 ran with the example URL, and versions 1 to 3 had a default gateway.
  if (from === 'object') settings.url ??= EXAMPLE_URL
  if (from === 'ipfs' && stored.version <= 3) settings.gateway ??= 'https://ipfs.io'
  const change = describeChange(stored)
  return change ? { verdict: 'corrected', change, settings } : { verdict: 'same', settings }
}

/** On IPFS, versions 1 and 2 verified the decoded text against the CID, so they gave today’s outputs or none. */
function describeChange({ version, settings: { from = 'object', expect }, isWired }: StoredBrick): string | undefined {
  if (from === 'object' && version <= 2 && isWired('sha256'))
    return 'It hashes the stored bytes instead of the decoded text, which differ for a file with a byte-order mark or in UTF-16 or Latin-1.'
  if (from === 'ipfs' && (version === 3 || version === 4) && expect !== 'hash')
    return 'It decodes a file from IPFS as UTF-8 or UTF-16, and ignores the charset that the gateway names.'
  return undefined
}
