import type { HttpFetchConfig } from '../config'
import { httpFetchAt } from '../definition'
import { countsItems } from '../page-settings'
import { uncheckedReplyRisk } from '../v2'
import { readPages } from './pages'

/** It took what may be a part of a list for the whole. */
export default {
  ...httpFetchAt(1, readPages),
  replaced: {
    differs: (config: HttpFetchConfig) => {
      const { pages = 'one', pageParam = '' } = config
      if (pages === 'one') return uncheckedReplyRisk(config)
      if (pages !== 'number')
        return 'A list is taken for whole here when its first page names no next one, also if “Next page at” is wrong. Version 3 can fail instead: choose so in “If the first page names no next”.'
      return countsItems(pageParam)
        ? `“${pageParam}” grows by 1 for each page here, so items are left out or read twice. Version 3 adds as many as a page held.`
        : `When the source does not know “${pageParam || 'page'}”, the same items are read again and again here. Version 3 refuses that.`
    },
    upgrade(settings: Readonly<Record<string, unknown>>) {
      const { pages, pageParam = '' } = settings
      // Lists that fit on one page were read, and go on being read.
      if (pages === 'link' || pages === 'cursor') return { ...settings, noNext: 'whole' }
      return pages === 'number' && countsItems(String(pageParam)) ? { ...settings, pages: 'offset' } : { ...settings }
    },
  },
}
