import { addAccess } from '../kit/access/add-access'
import { receiptRulesOf, withTokenWarning } from '../kit/access/error-rules'
import { withPlainInputs } from '../kit/json/plain-inputs'
import { installationPolicy } from '../kit/messages/send-request'
import { addPlainDigits } from '../kit/releases/plain-digits'
import { compose } from './compose'
import { defineNotify, describeUnconfirmed } from './definition'
import v1 from './v1'

const replaced = { differs: describeUnconfirmed }
const v2 = { ...defineNotify(2, compose), replaced }
const v3 = { ...defineNotify(3, compose), refusesExamples: true as const, replaced }
const v4 = { ...defineNotify(4, compose), refusesExamples: true as const, replaced: { differs: () => undefined } }

const v5 = { ...defineNotify(5, compose), refusesExamples: true as const, earlier: [v1, v2, v3, v4] }
const onlyIf = { channel: ['webhook'] }
const v6 = addAccess(v5, { onlyIf })

/** Version 7 writes numbers in plain digits, and replaces a token that a body rejects. */
const v7 = withPlainInputs(
  addAccess(v5, { onlyIf, errorRules: (context) => receiptRulesOf(installationPolicy(context, String(context.config.url)).isIgnored) }),
)

export default addPlainDigits(withTokenWarning(v6), () => 'text', v7)
