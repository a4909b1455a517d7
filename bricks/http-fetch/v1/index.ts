import type { HttpFetchConfig } from '../../kit/fetch/config'
import { countsItems } from '../../kit/fetch/page-settings'
import { httpFetchAt } from '../definition'
import { uncheckedReplyRisk } from '../v2'
import { readPages } from './pages'

/** Version 1 can mistake part of a list for the whole. */
export default {
  ...httpFetchAt(1, readPages),
  replaced: {
    differs: (config: HttpFetchConfig) => {
      const { pages = 'one', pageParam = '' } = config
      if (pages === 'one') return uncheckedReplyRisk(config)
      if (pages !== 'number')
        return 'This version treats a first page without a next page as the whole list, even if “Next page path” is wrong. Version 3 can fail instead: set “If page 1 has no next page”.'
      return countsItems(pageParam)
        ? `This version increases “${pageParam}” by 1 per page, so items are skipped or read twice. Version 3 increases it by the number of items received.`
        : `If the source ignores “${pageParam || 'page'}”, this version reads the same items repeatedly. Version 3 fails instead.`
    },
    upgrade(settings: Readonly<Record<string, unknown>>) {
      const { pages, pageParam = '' } = settings
      // Version 1 accepts a list that fits on one page, so the upgraded settings must too.
      if (pages === 'link' || pages === 'cursor') return { ...settings, noNext: 'whole' }
      return pages === 'number' && countsItems(String(pageParam)) ? { ...settings, pages: 'offset' } : { ...settings }
    },
  },
}
