import type { Migrate, StoredBrick } from '../kit'
import { countsItems } from '../kit/fetch/page-settings'

const EXAMPLE_URL = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker'

export const migrate: Migrate = (stored) => {
  const { version } = stored
  // Versions 1 to 3 ran with the example URL.
  const settings = { ...(version <= 3 && { url: EXAMPLE_URL }), ...stored.settings, ...(version === 1 && pagesOfVersion1(stored.settings)) }
  const change = changesOf(stored).join(' ')
  return change ? { verdict: 'corrected', change, settings } : { verdict: 'same', settings }
}

const countsOffsetByOne = ({ pages, pageParam }: StoredBrick['settings']): boolean => pages === 'number' && countsItems(String(pageParam))

/** Version 1 took a first page without a next page for the whole list, and had no pagination by offset. */
function pagesOfVersion1(settings: StoredBrick['settings']) {
  if (settings.pages === 'link' || settings.pages === 'cursor') return { noNext: 'whole' }
  return countsOffsetByOne(settings) ? { pages: 'offset' } : {}
}

function changesOf({ version, settings, inputs }: StoredBrick): string[] {
  const { expect, onFailure, pages, pageParam, endCursor, bodyAs } = settings
  const hasWiredFields = inputs.query !== undefined || (bodyAs === 'form' && inputs.body !== undefined)
  // With a fallback, a response that only one of two versions refuses gives another value.
  const refusedOthers = version <= 4 || (version === 5 && expect === 'text') || hasWiredFields
  return [
    version <= 4 && expect === 'text' && 'It now decodes a response in the encoding that its XML declaration names.',
    onFailure === 'value' &&
      refusedOthers &&
      'It now refuses and accepts other responses or inputs, so the fallback value may apply in other runs.',
    version === 1 && countsOffsetByOne(settings) && `It now increases “${pageParam}” by the number of items received, instead of by 1.`,
    version === 1 && pages === 'number' && pageParam === '' && 'It now sends the page number as “page”, instead of without a name.',
    version === 1 && pages === 'cursor' && endCursor !== '0' && 'The cursor 0 now ends the list, instead of requesting another page.',
  ].flatMap((change) => change || [])
}
