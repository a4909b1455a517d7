import { requireExamples } from '../kit'
import { addAccess } from '../kit/access/add-access'
import type { HttpFetchConfig } from '../kit/fetch/config'
import { readPages } from '../kit/fetch/pages'
import { describeTotalRisk } from '../kit/http/join-pages'
import { ignoreEmptyErrors, readingWith, STRICT_RULES } from '../kit/releases/reader-rules'
import { fetcherAt, httpFetchAt, isPaged } from './definition'
import v1 from './v1'
import v2 from './v2'

const v4 = requireExamples(
  { ...httpFetchAt(3, readPages), earlier: [v1, v2] },
  {
    execute: readingWith(STRICT_RULES, fetcherAt(3, readPages)),
    differs: (config: HttpFetchConfig, _, workflow) => (isPaged(config) ? describeTotalRisk(config, workflow) : undefined),
  },
)

const v5 = ignoreEmptyErrors(v4, fetcherAt(3, readPages, { readXmlDeclaration: true }))
const { execute } = ignoreEmptyErrors(v4, fetcherAt(3, readPages, { readXmlDeclaration: true, readMetaCharset: true }))

export default addAccess(v5, { followsRedirects: true, execute })
