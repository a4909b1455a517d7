import * as z from 'zod'
import type { Brick } from '../kit'
import { addAccess } from '../kit/access/add-access'
import { receiptRulesOf, withTokenWarning } from '../kit/access/error-rules'
import { withPlainInputs } from '../kit/json/plain-inputs'
import { addPlainDigits } from '../kit/releases/plain-digits'
import { httpSendAt, sendSettings, writingOfBody } from './definition'
import v1 from './v1'

const config = sendSettings.extend({
  ignoreBodyErrors: z.boolean().default(false).meta({
    title: 'Ignore errors in the response body',
    widget: 'toggle',
    advanced: true,
    description: 'Counts every 2xx response as sent. Use it if the receiver returns data with a field such as “error”.',
  }),
})

/** Version 3 no longer counts an error field that holds only empty values as an error. */
const withToggleAt = (version: 2 | 3) => ({
  ...httpSendAt(version, config, ({ config: { ignoreBodyErrors } }) => ({
    isIgnored: ignoreBodyErrors,
    howToIgnore: 'turn on “Ignore errors in the response body” in the brick, and deploy the new version',
    ignoresEmptyErrors: version >= 3,
  })),
  refusesExamples: true as const,
})

const v4 = addAccess({ ...withToggleAt(3), earlier: [v1, { ...withToggleAt(2), replaced: { differs: () => undefined } }] })

/** Version 5 writes numbers in plain digits, and replaces a token that a body rejects. */
const v5 = withPlainInputs(addAccess(withToggleAt(3), { errorRules: ({ config }) => receiptRulesOf(config.ignoreBodyErrors === true) }))

export default addPlainDigits<Brick, Parameters<typeof writingOfBody>[0]>(withTokenWarning(v4), writingOfBody, v5)
