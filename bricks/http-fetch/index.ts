import { type Brick, requireExamples } from '../kit'
import { addAccess } from '../kit/access/add-access'
import { errorRulesOf, withTokenWarning } from '../kit/access/error-rules'
import { checkCount, checkSettings } from '../kit/fetch/check'
import type { HttpFetchConfig } from '../kit/fetch/config'
import { readPages } from '../kit/fetch/pages'
import { describeTotalRisk } from '../kit/http/join-pages'
import { withPlainInputs } from '../kit/json/plain-inputs'
import { addPlainDigits } from '../kit/releases/plain-digits'
import { ignoreEmptyErrors, PLAIN_RULES, readingWith, STRICT_RULES } from '../kit/releases/reader-rules'
import { fetcherAt, httpFetchAt, isPaged } from './definition'
import { withPagedBodyWarning, writingOf } from './exponents'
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
const fetchReply = fetcherAt(3, readPages, { readXmlDeclaration: true, readMetaCharset: true })
const v6 = addAccess(v5, { followsRedirects: true, execute: ignoreEmptyErrors(v4, fetchReply).execute })

/** Version 7 writes numbers in plain digits, repeats the key of a list, reads its fallback as typed text, and replaces a token that a body rejects. */
const check: typeof v5.check = ({ config, inputs }) => [
  ...checkSettings(config, inputs.body !== undefined, PLAIN_RULES),
  ...checkCount(config),
]
const v7 = withPlainInputs(
  addAccess(
    { ...v5, check },
    { followsRedirects: true, errorRules: ({ config }) => errorRulesOf(config), execute: readingWith(PLAIN_RULES, fetchReply) },
  ),
)

const released: Brick = { ...withPagedBodyWarning(withTokenWarning(v6)), earlier: v6.earlier.map(withPagedBodyWarning) }

export default addPlainDigits(released, writingOf, v7)
